#include "fakes/kube_apiserver/server/openapi_schemas.hpp"

#include "fakes/kube_apiserver/api/descriptions.hpp"

namespace skidpad::fakes::kube_apiserver {

const char* const api_version_description =
    "APIVersion defines the versioned schema of this representation of an object. Servers should convert recognized schemas to the latest "
    "internal value, and may reject unrecognized values. "
    "More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#resources";
const char* const kind_description =
    "Kind is a string value representing the REST resource this object represents. Servers may infer this from the endpoint the client "
    "submits requests to. Cannot be updated. In CamelCase. "
    "More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#types-kinds";
const char* const object_metadata_description =
    "Standard object's metadata. More info: https://git.k8s.io/community/contributors/devel/sig-architecture/api-conventions.md#metadata";

std::string definition_name(const std::string& type_id) {
  const std::size_t dot = type_id.find('.');
  const std::string group = type_id.substr(0, dot);
  const std::string rest = type_id.substr(dot);
  if (group == "meta") return "io.k8s.apimachinery.pkg.apis.meta" + rest;
  if (group == "apiextensions") return "io.k8s.apiextensions-apiserver.pkg.apis.apiextensions" + rest;
  if (group == "apiregistration") return "io.k8s.kube-aggregator.pkg.apis.apiregistration" + rest;
  return "io.k8s.api." + group + rest;
}

namespace {

/// The OpenAPI name of a type that is not an object, such as Quantity; "" if it has none.
std::string name_of_plain(const Type& type, std::string_view field) {
  switch (type.shape) {
    case Shape::time: return "io.k8s.apimachinery.pkg.apis.meta.v1.Time";
    case Shape::micro_time: return "io.k8s.apimachinery.pkg.apis.meta.v1.MicroTime";
    case Shape::duration: return "io.k8s.apimachinery.pkg.apis.meta.v1.Duration";
    case Shape::quantity: return "io.k8s.apimachinery.pkg.api.resource.Quantity";
    case Shape::int_or_string: return "io.k8s.apimachinery.pkg.util.intstr.IntOrString";
    case Shape::any:
      return field == "fieldsV1"                                      ? "io.k8s.apimachinery.pkg.apis.meta.v1.FieldsV1"
             : field == "data" || field == "object" || field == "raw" ? "io.k8s.apimachinery.pkg.runtime.RawExtension"
                                                                      : "";
    default: return "";
  }
}

Json plain_definition(const Type& type, bool v3) {
  switch (type.shape) {
    case Shape::time:
    case Shape::micro_time: return {{"type", "string"}, {"format", "date-time"}};
    case Shape::quantity: return v3 ? Json{{"oneOf", Json::array({{{"type", "string"}}, {{"type", "number"}}})}} : Json{{"type", "string"}};
    case Shape::int_or_string:
      return v3 ? Json{{"oneOf", Json::array({{{"type", "integer"}}, {{"type", "string"}}})}, {"format", "int-or-string"}}
                : Json{{"type", "string"}, {"format", "int-or-string"}};
    case Shape::any: return {{"type", "object"}};
    default: return {{"type", "string"}};
  }
}

/// The zero value of a field that is serialised even when unset; null if the field has to be set.
Json empty_value(const Type& type) {
  switch (type.shape) {
    case Shape::text: return "";
    case Shape::boolean: return false;
    case Shape::int32:
    case Shape::int64:
    case Shape::number: return 0;
    case Shape::object: return Json::object();
    default: return {};
  }
}

Json schema_of(const Type& type, const std::string& prefix, std::string_view field = "");

/// An item of a list or a value of a map.
Json schema_of_inner(const Type& type, const std::string& prefix, std::string_view field) {
  Json schema = schema_of(type, prefix, field);
  if (prefix != openapi_v3_prefix) return schema;
  if (type.shape == Shape::object) return {{"default", Json::object()}, {"allOf", Json::array({std::move(schema)})}};
  if (Json empty = empty_value(type); !empty.is_null()) schema["default"] = std::move(empty);
  return schema;
}

Json schema_of(const Type& type, const std::string& prefix, std::string_view field) {
  if (const std::string name = name_of_plain(type, field); !name.empty()) return {{"$ref", prefix + name}};
  switch (type.shape) {
    case Shape::boolean: return {{"type", "boolean"}};
    case Shape::int32: return {{"type", "integer"}, {"format", "int32"}};
    case Shape::int64: return {{"type", "integer"}, {"format", "int64"}};
    case Shape::number: return {{"type", "number"}, {"format", "double"}};
    case Shape::bytes: return {{"type", "string"}, {"format", "byte"}};
    case Shape::any: return {{"type", "object"}};
    case Shape::object: return {{"$ref", prefix + definition_name(type.id)}};
    case Shape::list: return {{"type", "array"}, {"items", schema_of_inner(*type.element, prefix, field)}};
    case Shape::map: return {{"type", "object"}, {"additionalProperties", schema_of_inner(*type.element, prefix, field)}};
    default: return {{"type", "string"}};
  }
}

/// A field that must be there.
bool is_required(const Field& field) { return !field.omit_empty && !field.may_be_missing; }

/// Adds the field's enum and default to the schema of its type. In v3, a $ref is wrapped in allOf to keep it apart from these.
Json schema_of_field(const Field& field, const std::string& prefix) {
  Json schema = schema_of(*field.type, prefix, field.name);
  if (!field.values.empty()) (schema.contains("items") ? schema["items"] : schema)["enum"] = field.values;
  if (prefix != openapi_v3_prefix) return schema;
  if (schema.contains("$ref")) schema = {{"allOf", Json::array({std::move(schema)})}};
  const bool always = field.type->shape == Shape::object ? !field.pointer : is_required(field) && !field.pointer;
  if (!field.default_value.is_null()) {
    schema["default"] = field.default_value;
  } else if (Json empty = always ? empty_value(*field.type) : Json(); !empty.is_null()) {
    schema["default"] = std::move(empty);
  }
  return schema;
}

Json definition_of(const Type& type, const std::string& prefix) {
  Json properties = Json::object();
  Json required = Json::array();
  const bool is_kind = type.field("kind") != nullptr && type.field("apiVersion") != nullptr;
  for (const Field& field : type.fields) {
    Json schema = schema_of_field(field, prefix);
    if (!field.merge_key.empty()) schema["x-kubernetes-patch-merge-key"] = field.merge_key;
    if (field.patch_merge || field.patch_retain_keys) {
      schema["x-kubernetes-patch-strategy"] = field.patch_merge && field.patch_retain_keys ? "merge,retainKeys"
                                              : field.patch_merge                          ? "merge"
                                                                                           : "retainKeys";
    }
    if (field.list_kind == ListKind::atomic) schema["x-kubernetes-list-type"] = "atomic";
    if (field.list_kind == ListKind::set) schema["x-kubernetes-list-type"] = "set";
    if (field.list_kind == ListKind::keyed) {
      schema["x-kubernetes-list-type"] = "map";
      schema["x-kubernetes-list-map-keys"] = field.list_keys;
    }
    if (field.atomic || field.granular) schema["x-kubernetes-map-type"] = field.atomic ? "atomic" : "granular";
    if (is_required(field)) required.push_back(field.name);
    std::string text = description_of(type.id, field.name);
    if (text.empty() && is_kind && field.name == "apiVersion") text = api_version_description;
    if (text.empty() && is_kind && field.name == "kind") text = kind_description;
    if (text.empty() && is_kind && field.name == "metadata") text = object_metadata_description;
    if (!text.empty()) schema["description"] = std::move(text);
    properties[field.name] = std::move(schema);
  }
  Json definition = {{"type", "object"}};
  if (std::string text = description_of(type.id, ""); !text.empty()) definition["description"] = std::move(text);
  if (!properties.empty()) definition["properties"] = std::move(properties);
  if (!required.empty()) definition["required"] = std::move(required);
  if (type.atomic) definition["x-kubernetes-map-type"] = "atomic";
  return definition;
}

}  // namespace

Json kind_extension(const Resource& resource, const std::string& kind) {
  return Json::array({{{"group", resource.group}, {"kind", kind}, {"version", resource.version}}});
}

std::string custom_definition_name(const Resource& custom) {
  std::string name = custom.version + "." + custom.kind;
  std::string part;
  for (const char c : custom.group + ".") {
    if (c != '.') {
      part += c;
    } else {
      name = "." + name;
      name = std::exchange(part, "") + name;
    }
  }
  return name;
}

Json list_definition(const Resource& resource, const std::string& prefix) {
  const bool v3 = prefix == openapi_v3_prefix;
  Json metadata = {{"$ref", prefix + "io.k8s.apimachinery.pkg.apis.meta.v1.ListMeta"}};
  if (v3) metadata = {{"default", Json::object()}, {"allOf", Json::array({std::move(metadata)})}};
  const Json items = {{"type", "array"},
                      {"items", resource.type != nullptr ? schema_of_inner(*resource.type, prefix, "") : Json{{"type", "object"}}}};
  return {{"type", "object"},
          {"required", {"items"}},
          {"properties",
           {{"apiVersion", {{"type", "string"}}}, {"kind", {{"type", "string"}}}, {"items", items}, {"metadata", std::move(metadata)}}},
          {"x-kubernetes-group-version-kind", kind_extension(resource, resource.list_kind)}};
}

void collect_schemas(const Type& type, const std::string& prefix, Json& definitions, std::string_view field) {
  if (type.element != nullptr) return collect_schemas(*type.element, prefix, definitions, field);
  if (const std::string name = name_of_plain(type, field); !name.empty()) {
    definitions[name] = plain_definition(type, prefix == openapi_v3_prefix);
  }
  if (type.shape != Shape::object) return;
  const std::string name = definition_name(type.id);
  if (definitions.contains(name)) return;
  definitions[name] = definition_of(type, prefix);
  for (const Field& each : type.fields) collect_schemas(*each.type, prefix, definitions, each.name);
}

}  // namespace skidpad::fakes::kube_apiserver
