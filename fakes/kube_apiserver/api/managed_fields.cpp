#include "fakes/kube_apiserver/api/managed_fields.hpp"

#include "fakes/kube_apiserver/api/go_decoder.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

const FieldSet member_only = Json::object();

bool granular_list(const Field* field, const Type& type) {
  return type.shape == Shape::list && field != nullptr && (field->list_kind == ListKind::keyed || field->list_kind == ListKind::set);
}
bool granular(const Field* field, const Type& type) {
  if (field != nullptr && field->atomic) return false;
  if (type.shape == Shape::object) return !type.atomic || (field != nullptr && field->granular);
  if (type.shape == Shape::map) return true;
  return granular_list(field, type);
}

/// Free-form values can be parted only where they are maps.
bool granular(const Field* field, const Type& type, const Json& value) { return granular(field, type) && (!type.free_form || value.is_object()); }

/// Null if the schema does not declare the member. `field` is set for declared members of objects.
const Type* member_type(const Type& type, const std::string& name, const Field*& field) {
  field = type.shape == Shape::object ? type.field(name) : nullptr;
  return field != nullptr ? field->type : type.element;
}

/// What a key field is where an item does not name it: fields that are always written have an empty value by default.
Json default_key(const Field& field) {
  if (!field.default_value.is_null() || field.omit_empty || field.pointer) return field.default_value;
  if (field.type->shape == Shape::text) return "";
  return field.type->shape == Shape::int32 || field.type->shape == Shape::int64 ? Json(0) : Json();
}

/// The name of a list item inside a set, and how messages show it.
std::string item_key(const Json& item, const Field& field, std::string* shown = nullptr) {
  if (field.list_kind == ListKind::set) {
    if (shown != nullptr) *shown = "[=" + item.dump() + "]";
    return "v:" + as_go_writes(item);
  }
  Json key = Json::object();
  std::string text;
  for (const std::string& name : field.list_keys) {
    const Field* key_field = field.type->element->field(name);
    Json value = runtime::find(item, {name});
    if (value.is_null() && key_field != nullptr) value = default_key(*key_field);
    if (value.is_null()) continue;
    key[name] = value;
    text += (text.empty() ? "" : ",") + name + "=" + value.dump();
  }
  if (shown != nullptr) *shown = "[" + text + "]";
  return "k:" + as_go_writes(key);
}

/// The items of a list behind their keys, which cost more to make than to compare.
using KeyedItems = std::vector<std::pair<std::string, const Json*>>;

KeyedItems with_keys(const Json& list, const Field& field) {
  KeyedItems items;
  for (const Json& item : list) items.emplace_back(item_key(item, field), &item);
  return items;
}

const Json* find_item(const KeyedItems& items, const std::string& key) {
  const auto found = std::find_if(items.begin(), items.end(), [&](const auto& item) { return item.first == key; });
  return found == items.end() ? nullptr : found->second;
}

/// Items with one key. There should not be several, but older objects and environments have them.
std::size_t count_of(const KeyedItems& items, const std::string& key) {
  return static_cast<std::size_t>(std::count_if(items.begin(), items.end(), [&](const auto& item) { return item.first == key; }));
}
Json all_of(const KeyedItems& items, const std::string& key) {
  Json found = Json::array();
  for (const auto& [own, item] : items) {
    if (own == key) found.push_back(*item);
  }
  return found;
}

/// Go's name of what a JSON value is read into.
std::string go_type_of(const Json& value) {
  if (value.is_object()) return "map[string]interface {}";
  if (value.is_array()) return "[]interface {}";
  return value.is_string() ? "string" : value.is_boolean() ? "bool" : value.is_number_float() ? "float64" : "int64";
}

/// Server-side apply takes its types strictly, before any conversion.
void check_shape(const Json& value, const Type& type, const std::string& where) {
  if (value.is_null() || type.free_form) return;
  const bool number = type.shape == Shape::int32 || type.shape == Shape::int64 || type.shape == Shape::number;
  const std::string shown = "got &{" + printed_value(value) + "}";
  if (type.shape == Shape::text && !value.is_string()) throw plain_error(where + ": expected string, got &value.valueUnstructured{Value:" + value.dump() + "}");
  if (type.shape == Shape::boolean && !value.is_boolean()) throw plain_error(where + ": expected boolean, " + shown);
  if (number && !value.is_number()) throw plain_error(where + ": expected numeric (int or float), got " + go_type_of(value));
  if (type.shape == Shape::list && !value.is_array()) throw plain_error(where + ": expected list, " + shown);
  if ((type.shape == Shape::object || type.shape == Shape::map) && !value.is_object()) throw plain_error(where + ": expected map, " + shown);
}

void check_keys(const Json& item, const Field& field, const std::string& where) {
  if (!field.list_keys.empty() && !item.is_object()) throw plain_error(where + "associative list with keys may not have non-map elements");
  for (const std::string& name : field.list_keys) {
    const Field* key_field = field.type->element->field(name);
    if (!runtime::find(item, {name}).is_null() || key_field == nullptr || !default_key(*key_field).is_null()) continue;
    throw plain_error(where + "associative list with keys has an element that omits key field " + in_quotes(name) + " (and doesn't have default value)");
  }
}

FieldSet collect(const Json& value, const Field* field, const Type& type, const std::string& prefix, const std::string& path) {
  check_shape(value, type, prefix + path);
  if (!granular(field, type, value) || value.empty()) return member_only;
  FieldSet set = Json::object();
  if (type.shape == Shape::list) {
    for (std::size_t i = 0; i < value.size(); ++i) {
      const Json& item = value[i];
      check_keys(item, *field, prefix + path + ": element " + std::to_string(i) + ": ");
      std::string shown;
      const std::string key = item_key(item, *field, &shown);
      if (set.contains(key)) throw plain_error(prefix + path + ": duplicate entries for key " + shown);
      if (type.element->shape == Shape::object) {
        FieldSet inner = collect(item, nullptr, *type.element, prefix, path + shown);
        inner["."] = member_only;
        set[key] = std::move(inner);
      } else {
        set[key] = member_only;
      }
    }
    return set;
  }
  for (const auto& [name, member] : value.items()) {
    const Field* inner = nullptr;
    const Type* inner_type = member_type(type, name, inner);
    if (inner_type == nullptr) throw plain_error(prefix + path + "." + name + ": field not declared in schema");
    FieldSet below = collect(member, inner, *inner_type, prefix, path + "." + name);
    const bool empty_list = inner != nullptr && member.is_array() && member.empty() && granular(inner, *inner_type);
    if (empty_list) continue;  // it is its items that have owners
    if (inner == nullptr && !below.empty()) below["."] = member_only;  // a name that the schema does not give is itself somebody's
    set["f:" + name] = std::move(below);
  }
  return set;
}

/// Every path of a value that is new: inner nodes too.
FieldSet everything(const Json& value, const Field* field, const Type& type) {
  if (!granular(field, type, value) || value.empty()) return member_only;
  FieldSet set = {{".", member_only}};
  if (type.shape == Shape::list) {
    for (const Json& item : value) {
      const auto [at, is_first] = set.emplace(item_key(item, *field), member_only);
      at.value() = is_first && type.element->shape == Shape::object ? everything(item, nullptr, *type.element) : member_only;  // twins are owned as one
    }
    return set;
  }
  for (const auto& [name, member] : value.items()) {
    const Field* inner = nullptr;
    const Type* inner_type = member_type(type, name, inner);
    if (inner_type != nullptr) set["f:" + name] = everything(member, inner, *inner_type);
  }
  return set;
}

void compare(const Json& old, const Json& now, const Field* field, const Type& type, FieldSet& changed, FieldSet& removed) {
  const auto visit = [&](const std::string& key, const Json* before, const Json* after, const Field* inner, const Type& inner_type) {
    if (before == nullptr) {
      changed[key] = everything(*after, inner, inner_type);
    } else if (after == nullptr) {
      removed[key] = everything(*before, inner, inner_type);
    } else if (after->is_null() && inner_type.shape == Shape::list && granular(inner, inner_type)) {
      if (!before->is_null()) removed[key] = everything(*before, inner, inner_type);
    } else if (*before != *after) {
      if (!granular(inner, inner_type, *before) || !granular(inner, inner_type, *after) || before->is_null() || after->is_null()) {
        changed[key] = before->is_null() ? everything(*after, inner, inner_type) : member_only;
        if (before->is_null() && changed[key].size() > 1) changed[key].erase(".");  // the node itself was there, empty
        return;
      }
      FieldSet inner_changed = Json::object();
      FieldSet inner_removed = Json::object();
      compare(*before, *after, inner, inner_type, inner_changed, inner_removed);
      if (!inner_changed.empty()) changed[key] = std::move(inner_changed);
      if (!inner_removed.empty()) removed[key] = std::move(inner_removed);
    }
  };
  if (type.shape == Shape::list) {
    const KeyedItems before = with_keys(old, *field), after = with_keys(now, *field);
    for (const auto& [key, item] : after) {
      if (count_of(before, key) < 2 && count_of(after, key) < 2) {
        visit(key, find_item(before, key), item, nullptr, *type.element);
      } else if (all_of(before, key) != all_of(after, key)) {
        changed[key] = member_only;
      }
    }
    for (const auto& [key, item] : before) {
      if (find_item(after, key) == nullptr) visit(key, item, nullptr, nullptr, *type.element);
    }
    if (now.empty() && !old.empty()) removed["."] = member_only;  // an empty list is nobody's
    return;
  }
  for (const auto& [name, member] : now.items()) {
    const auto before = old.find(name);
    if (before != old.end() && *before == member) continue;
    const Field* inner = nullptr;
    const Type* inner_type = member_type(type, name, inner);
    if (inner_type == nullptr) continue;
    visit("f:" + name, before == old.end() ? nullptr : &*before, &member, inner, *inner_type);
  }
  for (const auto& [name, member] : old.items()) {
    if (now.contains(name)) continue;
    const Field* inner = nullptr;
    const Type* inner_type = member_type(type, name, inner);
    if (inner_type != nullptr) visit("f:" + name, &member, nullptr, inner, *inner_type);
  }
}

bool is_member(const FieldSet& node) { return node.empty() || node.contains("."); }

/// The members of a level first, then what lies below each.
void list_paths(const FieldSet& set, const std::string& path, std::vector<std::string>& paths) {
  std::vector<std::pair<std::string, const FieldSet*>> below;
  for (const auto& [key, inner] : set.items()) {
    if (key == ".") continue;
    std::string own = path;
    if (key.compare(0, 2, "f:") == 0) {
      own += "." + key.substr(2);
    } else if (key.compare(0, 2, "v:") == 0) {
      own += "[=" + key.substr(2) + "]";
    } else {
      const Json keys = Json::parse(key.substr(2), nullptr, false);
      std::string text;
      for (const auto& [name, value] : keys.items()) text += (text.empty() ? "" : ",") + name + "=" + value.dump();
      own += "[" + text + "]";
    }
    if (is_member(inner)) paths.push_back(own);
    if (!inner.empty()) below.emplace_back(std::move(own), &inner);
  }
  for (const auto& [own, inner] : below) list_paths(*inner, own, paths);
}

Json merge(const Json& live, const Json& applied, const Field* field, const Type& type) {
  if (!granular(field, type, applied) || live.is_null() || applied.is_null() || live.type() != applied.type()) return applied;
  if (type.shape == Shape::list) {
    Json result = Json::array();
    std::vector<std::string> done;
    const auto contains = [&](const std::string& key) { return std::find(done.begin(), done.end(), key) != done.end(); };
    const KeyedItems lives = with_keys(live, *field), wanted = with_keys(applied, *field);
    std::size_t l = 0;
    std::size_t r = 0;
    while (l < live.size() || r < applied.size()) {
      const std::string left = l < live.size() ? lives[l].first : "";
      const std::string right = r < applied.size() ? wanted[r].first : "";
      if (!left.empty() && contains(left)) {
        ++l;
      } else if (!left.empty() && find_item(wanted, left) == nullptr) {
        result.push_back(live[l++]);
      } else if (!right.empty()) {
        const Json* same = find_item(lives, right);
        result.push_back(same != nullptr && type.element->shape == Shape::object ? merge(*same, applied[r], nullptr, *type.element) : applied[r]);
        done.push_back(right);
        ++r;
      } else {
        ++l;
      }
    }
    return result;
  }
  Json result = live;
  for (const auto& [name, member] : applied.items()) {
    const Field* inner = nullptr;
    const Type* inner_type = member_type(type, name, inner);
    if (inner_type == nullptr) continue;
    const auto present = result.find(name);
    result[name] = present == result.end() ? member : merge(*present, member, inner, *inner_type);
  }
  return result;
}

void remove_from(Json& value, const FieldSet& set, const Field* field, const Type& type) {
  if (type.shape == Shape::list) {
    if (!value.is_array() || field == nullptr) return;
    for (std::size_t i = value.size(); i-- > 0;) {
      const auto found = set.find(item_key(value[i], *field));
      if (found == set.end()) continue;
      if (is_member(*found)) {
        value.erase(i);
      } else {
        remove_from(value[i], *found, nullptr, *type.element);
      }
    }
    return;
  }
  if (!value.is_object()) return;
  for (const auto& [key, inner] : set.items()) {
    if (key.compare(0, 2, "f:") != 0) continue;
    const std::string name = key.substr(2);
    if (!value.contains(name)) continue;
    if (is_member(inner)) {
      value.erase(name);
      continue;
    }
    const Field* inner_field = nullptr;
    const Type* inner_type = member_type(type, name, inner_field);
    if (inner_type == nullptr) continue;
    remove_from(value[name], inner, inner_field, *inner_type);
    if (value[name].empty() && inner_type->shape != Shape::object) value.erase(name);
  }
}

}  // namespace

FieldSet field_set_of(const Json& value, const Type& type, const std::string& prefix) {
  return value.empty() ? Json::object() : collect(value, nullptr, type, prefix, "");
}

FieldDifference compare_fields(const Json& old, const Json& now, const Type& type) {
  FieldDifference difference;
  compare(old, now, nullptr, type, difference.changed, difference.removed);
  return difference;
}

FieldSet unite(FieldSet a, const FieldSet& b) {
  for (const auto& [key, inner] : b.items()) {
    const auto present = a.find(key);
    if (present == a.end()) {
      a[key] = inner;
    } else if (key != ".") {
      const bool leaf = is_member(*present) || is_member(inner);
      *present = unite(std::move(*present), inner);
      if (leaf && !present->empty()) (*present)["."] = member_only;
    }
  }
  return a;
}

FieldSet subtract(FieldSet a, const FieldSet& b) {
  for (const auto& [key, inner] : b.items()) {
    const auto present = a.find(key);
    if (present == a.end()) continue;
    const bool stays = key != "." && is_member(*present) && !is_member(inner);
    *present = subtract(std::move(*present), inner);
    present->erase(".");
    if (stays && !present->empty()) (*present)["."] = member_only;
    if (!stays && present->empty()) a.erase(present);
  }
  return a;
}

FieldSet intersect(const FieldSet& a, const FieldSet& b) {
  FieldSet result = Json::object();
  for (const auto& [key, inner] : a.items()) {
    const auto other = b.find(key);
    if (other == b.end() || key == ".") continue;
    const bool both = is_member(inner) && is_member(*other);
    FieldSet common = intersect(inner, *other);
    if (both && !common.empty()) common["."] = member_only;
    if (both || !common.empty()) result[key] = std::move(common);
  }
  return result;
}

std::vector<std::string> paths_of(const FieldSet& set) {
  std::vector<std::string> paths;
  list_paths(set, "", paths);
  return paths;
}

Json merge_applied(const Json& live, const Json& applied, const Type& type) { return merge(live, applied, nullptr, type); }

void remove_fields(Json& value, const FieldSet& set, const Type& type) { remove_from(value, set, nullptr, type); }

void strip_system_fields(FieldSet& set) {
  set.erase("f:kind");
  set.erase("f:apiVersion");
  const auto metadata = set.find("f:metadata");
  if (metadata == set.end()) return;
  for (const char* name : {"f:name", "f:namespace", "f:uid", "f:resourceVersion", "f:generation", "f:creationTimestamp", "f:selfLink", "f:deletionTimestamp",
                           "f:deletionGracePeriodSeconds", "f:managedFields", "."}) {
    metadata->erase(name);
  }
  if (metadata->empty()) set.erase(metadata);
}

}  // namespace skidpad::fakes::kube_apiserver
