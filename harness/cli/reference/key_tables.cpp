#include "harness/cli/reference/key_tables.hpp"

#include <algorithm>
#include <set>

namespace skidpad::cli::reference {
namespace {

bool is_record(const KeyReference& key) { return !key.keys.empty() || !key.kinds.empty(); }

bool is_common(const KeyReference& record, const KeyReference& key) {
  return std::ranges::all_of(record.kinds,
                             [&](const KeyReference& kind) { return std::ranges::count(kind.keys, key.name, &KeyReference::name) > 0; });
}

void add_kinds(Markdown& page, const KeyReference& record, const std::string& prefix) {
  page.paragraph("Each entry has a `kind` and these keys:");
  add_keys(page, common_keys(record));
  for (const KeyReference& kind : record.kinds) {
    page.paragraph(code("kind: " + std::string(kind.name)) + ": " + std::string(kind.about) + ".");
    add_keys(page, specific_keys(record, kind), prefix);
  }
  add_records_of_kinds(page, record, prefix);
}

}  // namespace

void add_keys(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix) {
  page.table({"Key", "Value", "Description"});
  for (const KeyReference& key : keys) {
    const std::string name = is_record(key) ? link_to(key.name, prefix) : code(key.name);
    page.row({name + (key.is_required ? " (required)" : ""), key.accepts,
              std::string(key.about) + (key.default_value.empty() ? "" : "; default " + code(key.default_value))});
  }
  for (const KeyReference& key : keys) {
    page.table({"Value of " + code(key.name), "Meaning"});
    for (const KeyReference& word : key.words) page.row({code(word.name), word.about});
  }
}

void add_records(Markdown& page, std::span<const KeyReference> keys, const std::string& prefix, PathFilter is_left_out) {
  for (const KeyReference& key : keys) {
    const std::string path = prefix + std::string(key.name);
    if (!is_record(key) || (is_left_out != nullptr && is_left_out(path))) continue;
    page.heading(3, code(path));
    if (path == "faults") page.paragraph("See [Faults](faults.md) for each kind and its keys.");
    else if (!key.kinds.empty()) add_kinds(page, key, path + ".");
    add_keys(page, key.keys, path + ".");
    add_records(page, key.keys, path + ".", is_left_out);
  }
}

void add_records_of_kinds(Markdown& page, const KeyReference& record, const std::string& prefix) {
  std::set<std::string_view> added;
  for (const KeyReference& kind : record.kinds) {
    for (const KeyReference& key : kind.keys) {
      if (is_record(key) && added.insert(key.name).second) add_records(page, std::span(&key, 1), prefix);
    }
  }
}

std::vector<KeyReference> common_keys(const KeyReference& record) {
  std::vector<KeyReference> keys = record.kinds.front().keys;
  std::erase_if(keys, [&](const KeyReference& key) { return key.name == "kind" || !is_common(record, key); });
  return keys;
}

std::vector<KeyReference> specific_keys(const KeyReference& record, const KeyReference& kind) {
  std::vector<KeyReference> keys = kind.keys;
  std::erase_if(keys, [&](const KeyReference& key) { return is_common(record, key); });
  return keys;
}

}  // namespace skidpad::cli::reference
