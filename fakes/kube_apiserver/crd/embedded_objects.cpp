#include "fakes/kube_apiserver/crd/embedded_objects.hpp"

#include "fakes/kube_apiserver/api/field_checks.hpp"
#include "fakes/kube_apiserver/api/go_decoder.hpp"
#include "fakes/kube_apiserver/api/names.hpp"
#include "fakes/kube_apiserver/api/validation.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

std::string member_path(const std::string& path, const std::string& key) { return path.empty() ? key : path + "." + key; }

void check_embedded(const Json& object, const std::string& path, FieldErrors& errors) {
  for (const char* key : {"apiVersion", "kind"}) {
    if (!object.contains(key)) errors.push_back(required_value(member_path(path, key), "must not be empty"));
  }
  for (const char* key : {"apiVersion", "kind"}) {
    const std::string at = member_path(path, key);
    const Json& member = runtime::find(object, {key});
    if (!object.contains(key)) continue;
    if (!member.is_string()) {
      errors.push_back(invalid_value(at, shown_any(member), "must be a string"));
    } else if (const std::string text = member.get<std::string>(); text.empty()) {
      errors.push_back(invalid_text(at, text, "must not be empty"));
    } else if (key == std::string_view("apiVersion")) {
      if (std::count(text.begin(), text.end(), '/') > 1) {
        errors.push_back(invalid_text(at, text, "unexpected GroupVersion string: " + text));
      }
    } else {
      std::string small = text;
      for (char& c : small) c = static_cast<char>(std::tolower(static_cast<unsigned char>(c)));
      for (const std::string& problem : dns1035_label_problems(small)) {
        errors.push_back(invalid_text(at, text, "may have mixed case, but should otherwise match: " + problem));
      }
    }
  }
  if (const Json& metadata = runtime::find(object, {"metadata"}); metadata.is_object()) {
    check_inner_metadata(metadata, member_path(path, "metadata"), errors);
  }
}

}  // namespace

void shape_embedded(Json& object, const std::string& path, FieldComplaints* complaints) {
  for (const char* key : {"apiVersion", "kind"}) {
    if (object.contains(key) && !object[key].is_string()) {
      throw EmbeddedError(invalid_value(member_path(path, key), shown_any(object[key]), "must be a string"));
    }
  }
  if (!object.contains("metadata")) return;
  Json& metadata = object["metadata"];
  const Type& type = *Schema::instance().find("meta.v1.ObjectMeta");
  const std::string problem = json_type_problem(metadata.dump(-1, ' ', false, Json::error_handler_t::replace), type);
  if (!problem.empty()) throw EmbeddedError(invalid_value(member_path(path, "metadata"), shown_any(metadata), problem));
  canonicalise(metadata, type, complaints, member_path(path, "metadata"));
  if (runtime::find(metadata, {"creationTimestamp"}).is_null()) metadata.erase("creationTimestamp");
}

void check_embedded_objects(const Json& value, const Json& schema, const std::string& path, FieldErrors& errors) {
  const Json& items = runtime::find(schema, {"items"});
  for (std::size_t i = 0; value.is_array() && items.is_object() && i < value.size(); ++i) {
    check_embedded_objects(value[i], items, at_index(path, i), errors);
  }
  if (!value.is_object()) return;
  if (runtime::bool_at(schema, {"x-kubernetes-embedded-resource"})) check_embedded(value, path, errors);
  const Json& additional = runtime::find(schema, {"additionalProperties"});
  for (const auto& [key, member] : value.items()) {
    const Json& property = runtime::find(schema, {"properties", key});
    if (property.is_object()) {
      check_embedded_objects(member, property, member_path(path, key), errors);
    } else if (additional.is_object()) {
      check_embedded_objects(member, additional, at_key(path, key), errors);
    }
  }
}

}  // namespace skidpad::fakes::kube_apiserver
