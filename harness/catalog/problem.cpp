#include "harness/catalog/problem.hpp"

#include <algorithm>
#include <charconv>

#include "harness/language/values.hpp"

namespace skidpad::catalog {

using language::in_quotes;

std::string to_text(const Problem& problem) {
  std::string text = problem.file;
  if (problem.line > 0) text += ":" + std::to_string(problem.line);
  if (!problem.field.empty()) text += ": " + problem.field;
  return text + ": " + problem.what;
}

bool has_errors(const Problems& problems) {
  return std::any_of(problems.begin(), problems.end(), [](const Problem& problem) { return !problem.is_warning; });
}

FieldReader::FieldReader(const YamlValue& map, std::string file, std::string path, Problems& problems)
    : map_(map), file_(std::move(file)), path_(std::move(path)), problems_(problems) {
  if (map.kind == YamlValue::Kind::scalar || map.is_list()) complain("", "is no mapping; expected keys with values");
}

std::string FieldReader::path_of(std::string_view key) const {
  return path_ + (path_.empty() || key.empty() ? "" : ".") + std::string(key);
}

void FieldReader::complain(std::string_view key, std::string what, bool is_warning) {
  std::size_t line = map_.position.line;
  for (const YamlEntry& entry : map_.entries) {
    if (map_.is_map() && entry.key == key) line = entry.key_position.line;
  }
  problems_.push_back({file_, line, path_of(key), std::move(what), is_warning});
}

const YamlValue* FieldReader::value(std::string_view key) {
  known_.push_back(key);
  return map_.find_value(key);
}

std::optional<std::string> FieldReader::scalar(std::string_view key) {
  const YamlValue* found = value(key);
  if (found == nullptr || found->kind == YamlValue::Kind::null) return std::nullopt;
  auto text = text_of(*found);
  if (!text) complain(key, "is a list or mapping; expected one value");
  return text;
}

std::string FieldReader::text(std::string_view key) { return scalar(key).value_or(""); }

std::string FieldReader::text(std::initializer_list<std::string_view> spellings) {
  std::string found;
  for (const std::string_view key : spellings) {
    std::string text = scalar(key).value_or("");
    if (found.empty()) found = std::move(text);
  }
  return found;
}

std::optional<std::int64_t> FieldReader::integer(std::string_view key, std::int64_t least, std::int64_t most) {
  const auto text = scalar(key);
  if (!text || text->empty()) return std::nullopt;
  std::int64_t number = 0;
  const auto read = std::from_chars(text->data(), text->data() + text->size(), number);
  if (read.ec == std::errc() && read.ptr == text->data() + text->size() && number >= least && number <= most) return number;
  complain(key, in_quotes(*text) + " is no whole number from " + std::to_string(least) + " to " + std::to_string(most));
  return std::nullopt;
}

std::optional<bool> FieldReader::truth(std::string_view key) {
  const auto text = scalar(key);
  if (!text || text->empty()) return std::nullopt;
  const auto truth = truth_of(*text);
  if (!truth) complain(key, in_quotes(*text) + " is neither true nor false");
  return truth;
}

std::vector<std::string> FieldReader::texts(std::string_view key) {
  std::vector<std::string> texts;
  const YamlValue* found = value(key);
  if (found == nullptr || found->kind == YamlValue::Kind::null) return texts;
  if (!found->is_list()) return complain(key, "is no list; expected \"- value\" lines"), texts;
  for (const YamlEntry& entry : found->entries) {
    if (auto text = text_of(entry.value)) {
      texts.push_back(std::move(*text));
    } else {
      complain(key, "has an item that is a list or mapping; expected single values");
    }
  }
  return texts;
}

void FieldReader::check_keys() {
  if (!map_.is_map()) return;
  for (const YamlEntry& entry : map_.entries) {
    if (std::find(known_.begin(), known_.end(), entry.key) != known_.end()) continue;
    const std::string_view meant = language::nearest(entry.key, known_);
    complain(entry.key, "is no key that is known here" + (meant.empty() ? std::string() : "; is " + std::string(meant) + " meant?"));
  }
}

}  // namespace skidpad::catalog
