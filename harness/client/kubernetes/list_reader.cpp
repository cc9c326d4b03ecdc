#include "harness/client/kubernetes/list_reader.hpp"

#include <unordered_map>

#include "harness/runtime/json_text.hpp"
#include "harness/runtime/shared_json.hpp"

namespace skidpad::client {
namespace {

using runtime::Result;

constexpr std::string_view items_begin = "\"items\":[";
constexpr std::size_t remembered_bytes_max = 256 * 1024;  ///< informers read longer lists, and only once

/// A response split into envelope and items. `items` is empty unless the fields are in the order of Go's structs:
/// {"kind":...,"metadata":{...},"items":[...]}.
struct Parts {
  std::string envelope;  ///< the answer without its items
  std::string_view items;
};

Parts parts_of(std::string_view answer) {
  while (answer.ends_with('\n')) answer.remove_suffix(1);
  const std::size_t begin = answer.find(items_begin);
  if (begin == std::string_view::npos || !answer.ends_with("]}")) return {};
  const std::size_t first = begin + items_begin.size();
  return {std::string(answer.substr(0, first)) + "]}", answer.substr(first, answer.size() - first - 2)};
}

ObjectPointer object_of(const ResourceType& type, Json&& item) {
  item["apiVersion"] = type.api_version();
  item["kind"] = type.kind;
  return std::make_shared<const Json>(std::move(item));
}

/// Parses an item from the text that it would have outside a list, so that it shares its value with copies from a watch. Null for bad text.
ObjectPointer read_item(const ResourceType& type, std::string_view text) {
  const std::string api_version = type.api_version();
  std::string whole;
  if (text.starts_with("{\"metadata\":")) {
    text = whole.append("{\"kind\":\"")
               .append(type.kind)
               .append("\",\"apiVersion\":\"")
               .append(api_version)
               .append("\",")
               .append(text.substr(1));
  }
  ObjectPointer item = runtime::read_shared_json(text);
  if (item == nullptr || (runtime::text_at(*item, {"kind"}) == type.kind && runtime::text_at(*item, {"apiVersion"}) == api_version)) {
    return item;
  }
  return object_of(type, Json(*item));
}

std::vector<ObjectPointer> objects_of(const ResourceType& type, Json& list) {
  std::vector<ObjectPointer> objects;
  const auto items = list.find("items");
  if (items == list.end() || !items->is_array()) return objects;
  objects.reserve(items->size());
  for (Json& item : *items) {
    if (item.is_object()) objects.push_back(object_of(type, std::move(item)));
  }
  return objects;
}

/// Finds the end of the object that begins at `at`, by its brackets alone; npos if it has no end.
std::size_t end_of_object(std::string_view text, std::size_t at) {
  std::size_t depth = 0;
  while (at < text.size()) {
    const char here = text[at++];
    if (here == '{' || here == '[') {
      ++depth;
    } else if (here == '}' || here == ']') {
      if (--depth == 0) return at;
    } else if (here == '"') {
      const char* const end = text.data() + text.size();
      const char* next = runtime::find_special(text.data() + at, end);
      while (next < end && *next != '"') next = runtime::find_special(*next == '\\' && end - next > 1 ? next + 2 : next + 1, end);
      at = static_cast<std::size_t>(next - text.data()) + 1;
    }
  }
  return std::string_view::npos;
}

void read_envelope(const Json& json, ObjectList& list) {
  list.resource_version = runtime::text_at(json, {"metadata", "resourceVersion"});
  list.continue_token = runtime::text_at(json, {"metadata", "continue"});
}

}  // namespace

/// Reuses the objects of the last response. Returns false and changes nothing unless the text is a comma-separated list of objects.
bool ListReader::read_changes(const ResourceType& type, std::string_view items_text, Known& known) {
  std::unordered_map<std::string_view, std::size_t> before;
  for (std::size_t index = 0; index < known.parts.size(); ++index) {
    before.emplace(std::string_view(known.items_text).substr(known.parts[index].begin, known.parts[index].size), index);
  }
  std::vector<Part> parts;
  std::vector<ObjectPointer> items;
  for (std::size_t at = 0; at < items_text.size(); ++at) {
    if (items_text[at] != '{') return false;
    const std::size_t end = end_of_object(items_text, at);
    if (end == std::string_view::npos || (end < items_text.size() && items_text[end] != ',') || end + 1 == items_text.size()) return false;
    const std::string_view text = items_text.substr(at, end - at);
    const auto same = before.find(text);
    if (same != before.end()) {
      items.push_back(known.items[same->second]);
    } else {
      items.push_back(read_item(type, text));
      if (items.back() == nullptr) return false;
    }
    parts.push_back({at, end - at});
    at = end;
  }
  known.items_text = items_text;
  known.parts = std::move(parts);
  known.items = std::move(items);
  return true;
}

Result<ObjectList> ListReader::read(const ResourceType& type, const std::string& target, std::string_view answer) {
  const Parts parts = answer.size() <= remembered_bytes_max ? parts_of(answer) : Parts();
  ObjectList list;
  if (!parts.items.empty()) {
    // The envelope is complete only if "items" was a field of the list itself, not of a nested object.
    const auto envelope = runtime::parse_json(parts.envelope);
    const bool whole = envelope && !runtime::text_at(envelope.value(), {"metadata", "resourceVersion"}).empty();
    auto known = std::find_if(known_.begin(), known_.end(), [&](const Known& one) { return one.target == target; });
    if (known == known_.end()) {
      --known;  // the least recently used entry
      *known = Known{target, {}, {}, {}};
    }
    if (whole && (known->items_text == parts.items || read_changes(type, parts.items, *known))) {
      read_envelope(envelope.value(), list);
      list.items = known->items;
      std::rotate(known_.begin(), known, known + 1);
      return list;
    }
  }
  TRY(Json whole, runtime::parse_json(answer));
  read_envelope(whole, list);
  list.items = objects_of(type, whole);
  return list;
}

}  // namespace skidpad::client
