#include "fakes/kube_apiserver/crd/structure_validation.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/crd/cel_rules.hpp"
#include "fakes/kube_apiserver/crd/embedded_objects.hpp"
#include "fakes/kube_apiserver/crd/structural_schema.hpp"
#include "harness/client/cel/text_patterns.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::bool_at;
using runtime::find;
using runtime::list_at;
using runtime::text_at;

enum class Level {
  root,
  item,
  field
};

/// "integer or string" is the only choice that may name types.
bool is_either_kind(const Json& options) { return options == Json::array({{{"type", "integer"}}, {{"type", "string"}}}); }

void check_choices(const Json& schema, const std::string& path, FieldErrors& errors);

/// Checks a schema under anyOf, allOf, oneOf or not, which may only restrict values.
void check_choice(const Json& part, const std::string& path, FieldErrors& errors) {
  static constexpr std::pair<const char*, const char*> forbidden[] = {
      {"type", "must be empty to be structural"},
      {"additionalProperties", "must be undefined to be structural"},
      {"default", "must be undefined to be structural"},
      {"title", "must be empty to be structural"},
      {"description", "must be empty to be structural"},
      {"nullable", "must be false to be structural"},
      {"x-kubernetes-preserve-unknown-fields", "must be false to be structural"},
      {"x-kubernetes-embedded-resource", "must be false to be structural"},
      {"x-kubernetes-int-or-string", "must be false to be structural"},
      {"x-kubernetes-list-map-keys", "must be empty to be structural"},
      {"x-kubernetes-list-type", "must be undefined to be structural"},
      {"x-kubernetes-map-type", "must be undefined to be structural"},
      {"x-kubernetes-validations", "must be empty to be structural"}};
  check_choices(part, path, errors);
  if (const Json& items = find(part, {"items"}); items.is_object()) check_choice(items, path + ".items", errors);
  const Json& properties = list_at(part, {"properties"});
  for (const auto& [name, property] : properties.items()) check_choice(property, path + ".properties[" + name + "]", errors);
  for (const auto& [key, why] : forbidden) {
    const Json& value = find(part, {key});
    if (!value.is_null() && value != false && value != "" && value != Json::array()) {
      errors.push_back(forbidden_value(path + "." + key, why));
    }
  }
  if (properties.contains("metadata")) {
    errors.push_back(forbidden_value(path + ".properties[metadata]", "must not be specified in a nested context"));
  }
}

void check_choices(const Json& schema, const std::string& path, FieldErrors& errors) {
  if (!is_either_kind(list_at(schema, {"anyOf"}))) {
    std::size_t position = 0;
    for (const Json& part : list_at(schema, {"anyOf"})) check_choice(part, at_index(path + ".anyOf", position++), errors);
  }
  const Json& all = list_at(schema, {"allOf"});
  for (std::size_t i = 0; i < all.size(); ++i) {
    Json part = all[i];
    if (i == 0 && is_either_kind(list_at(part, {"anyOf"}))) part.erase("anyOf");
    check_choice(part, at_index(path + ".allOf", i), errors);
  }
  std::size_t position = 0;
  for (const Json& part : list_at(schema, {"oneOf"})) check_choice(part, at_index(path + ".oneOf", position++), errors);
  if (find(schema, {"not"}).is_object()) check_choice(schema["not"], path + ".not", errors);
  const std::string pattern = text_at(schema, {"pattern"});
  const std::string problem = client::cel::pattern_problem(pattern);
  if (!problem.empty()) {
    errors.push_back(invalid_text(path + ".pattern", pattern, "must be a valid regular expression, but isn't: " + problem));
  }
}

/// Checks that every field named in a choice is also in the outline.
/// @param outline  null if there is none
void check_completeness(const Json& choice, const Json& outline, const std::string& path, const std::string& choice_path,
                        FieldErrors& errors) {
  if (!choice.is_object()) return;
  if (!outline.is_object()) return errors.push_back(required_value(path, "because it is defined in " + choice_path));
  for (const char* kind : {"not", "allOf", "anyOf", "oneOf"}) {
    const Json& parts = find(choice, {kind});
    if (parts.is_object()) check_completeness(parts, outline, path, choice_path + "." + kind, errors);
    for (std::size_t i = 0; parts.is_array() && i < parts.size(); ++i) {
      check_completeness(parts[i], outline, path, at_index(choice_path + "." + kind, i), errors);
    }
  }
  if (path == choice_path) return;  // the outline itself
  check_completeness(find(choice, {"items"}), find(outline, {"items"}), path + ".items", choice_path + ".items", errors);
  for (const auto& [name, property] : list_at(choice, {"properties"}).items()) {
    check_completeness(property, find(outline, {"properties", name}), path + ".properties[" + name + "]",
                       choice_path + ".properties[" + name + "]", errors);
  }
}

/// Checks the schema for kind, apiVersion and metadata of a top-level or embedded object.
void check_object_fields(const Json& schema, const std::string& path, Level level, FieldErrors& errors) {
  const bool whole = level == Level::root || bool_at(schema, {"x-kubernetes-embedded-resource"});
  const Json& properties = list_at(schema, {"properties"});
  for (const auto& [name, type] : {std::pair("kind", "string"), std::pair("apiVersion", "string"), std::pair("metadata", "object")}) {
    if (!whole || !properties.contains(name) || text_at(properties[name], {"type"}) == type) continue;
    errors.push_back(
        invalid_text(path + ".properties[" + name + "].type", text_at(properties[name], {"type"}), std::string("must be ") + type));
  }
  if (level != Level::root || !properties.contains("metadata")) return;
  Json metadata = properties["metadata"];
  const Json& names = list_at(metadata, {"properties"});
  const std::size_t known = (names.contains("name") ? 1U : 0U) + (names.contains("generateName") ? 1U : 0U);
  if (names.size() == known) metadata.erase("properties");
  metadata.erase("type");
  metadata.erase("default");
  if (!metadata.empty()) {
    errors.push_back(forbidden_value(path + ".properties[metadata]",
                                     "must not specify anything other than name and generateName, but metadata is implicitly specified"));
  }
}

void check_outline(const Json& schema, const std::string& path, Level level, FieldErrors& errors) {
  const std::string type = text_at(schema, {"type"});
  const bool embedded = bool_at(schema, {"x-kubernetes-embedded-resource"});
  const bool free = bool_at(schema, {"x-kubernetes-preserve-unknown-fields"});
  const bool either = bool_at(schema, {"x-kubernetes-int-or-string"});
  const Json& additional = find(schema, {"additionalProperties"});
  const Json& items = find(schema, {"items"});
  if (type == "array" && !items.is_object()) errors.push_back(required_value(path + ".items", "must be specified"));
  if (items.is_object()) check_outline(items, path + ".items", Level::item, errors);
  for (const auto& [name, property] : list_at(schema, {"properties"}).items()) {
    check_outline(property, path + ".properties[" + name + "]", Level::field, errors);
  }
  if (!additional.is_null() && level == Level::root) {
    errors.push_back(forbidden_value(path + ".additionalProperties", "must not be used at the root"));
  }
  if (additional.is_object()) check_outline(additional, path + ".additionalProperties", Level::field, errors);
  if (either && free) {
    errors.push_back(
        invalid_value(path + ".x-kubernetes-preserve-unknown-fields", "true", "must be false if x-kubernetes-int-or-string is true"));
  }
  if (either && embedded) {
    errors.push_back(
        invalid_value(path + ".x-kubernetes-embedded-resource", "true", "must be false if x-kubernetes-int-or-string is true"));
  }
  check_choices(schema, path, errors);
  if (embedded && type != "object") {
    const std::string why = "must be object if x-kubernetes-embedded-resource is true";
    errors.push_back(type.empty() ? required_value(path + ".type", why) : invalid_text(path + ".type", type, why));
  } else if (type.empty() && !either && !free) {
    const char* where = level == Level::root   ? "at the root"
                        : level == Level::item ? "for specified array items"
                                               : "for specified object fields";
    errors.push_back(required_value(path + ".type", std::string("must not be empty ") + where));
  }
  if (embedded && !additional.is_null()) {
    errors.push_back(forbidden_value(path + ".additionalProperties", "must not be used if x-kubernetes-embedded-resource is set"));
  }
  if (level == Level::root && !type.empty() && type != "object") {
    errors.push_back(invalid_text(path + ".type", type, "must be object at the root"));
  }
  check_object_fields(schema, path, level, errors);
  if (embedded && !free && list_at(schema, {"properties"}).empty()) {
    errors.push_back(required_value(
        path + ".properties", "must not be empty if x-kubernetes-embedded-resource is true without x-kubernetes-preserve-unknown-fields"));
  }
}

/// @param in_metadata  the schema is inside an object's metadata, where defaults must also meet the rules for metadata
void check_defaults_below(const Json& schema, const std::string& path, bool whole, bool in_metadata, FieldErrors& errors) {
  whole = whole || bool_at(schema, {"x-kubernetes-embedded-resource"});
  const std::string at = path + ".default";
  if (const Json& given = find(schema, {"default"}); !given.is_null() && !in_metadata) {
    FieldErrors wrong;
    try {
      Json pruned = given;
      FieldComplaints unknown;
      prune(pruned, schema, "", &unknown);
      // Unknown fields in metadata are pruned without an error.
      const auto counts = [](const std::string& each) { return each.find("metadata.") == std::string::npos; };
      if (std::any_of(unknown.begin(), unknown.end(), counts)) {
        errors.push_back(invalid_value(at, shown_any(given), "must not have unknown fields"));
      }
      check_embedded_objects(given, schema, "", wrong);
      if (wrong.empty()) validate_value(given, schema, "", wrong);
    } catch (const EmbeddedError& problem) {
      wrong.push_back(problem.error);
    }
    const bool sound = wrong.empty();
    for (FieldError& error : wrong) errors.push_back({error.reason, at + (error.field.empty() ? "" : "." + error.field), error.message});
    if (sound) check_rules(given, Json(), schema, at, errors);
  }
  if (const Json& items = find(schema, {"items"}); items.is_object()) {
    check_defaults_below(items, path + ".items", false, in_metadata, errors);
  }
  for (const auto& [name, property] : list_at(schema, {"properties"}).items()) {
    const bool of_object = whole && (name == "metadata" || name == "apiVersion" || name == "kind");
    check_defaults_below(property, path + ".properties[" + name + "]", false, in_metadata || of_object, errors);
  }
}

}  // namespace

void check_structure(const Json& schema, const std::string& path, FieldErrors& errors) {
  FieldErrors found;
  check_outline(schema, path, Level::root, found);
  check_completeness(schema, schema, path, path, found);
  std::sort(found.begin(), found.end(), [](const FieldError& left, const FieldError& right) {
    return left.field + ": " + left.message < right.field + ": " + right.message;
  });
  errors.insert(errors.end(), found.begin(), found.end());
}

void check_schema_defaults(const Json& schema, const std::string& path, FieldErrors& errors) {
  check_defaults_below(schema, path, true, false, errors);
}

}  // namespace skidpad::fakes::kube_apiserver
