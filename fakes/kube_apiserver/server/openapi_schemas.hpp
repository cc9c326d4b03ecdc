/// @file openapi_schemas.hpp
/// Schemas of the API's types, for OpenAPI v2 and v3. `prefix` is the start of each $ref, and selects the version.
#pragma once

#include "fakes/kube_apiserver/api/resource_table.hpp"

namespace skidpad::fakes::kube_apiserver {

inline constexpr const char* openapi_v2_prefix = "#/definitions/";
inline constexpr const char* openapi_v3_prefix = "#/components/schemas/";

extern const char* const api_version_description;
extern const char* const kind_description;
extern const char* const object_metadata_description;

/// "io.k8s.api.core.v1.Pod" of "core.v1.Pod".
std::string definition_name(const std::string& type_id);
/// "com.example.v1.Foo" of a Foo in example.com/v1.
std::string custom_definition_name(const Resource& custom);
/// The value of a schema's x-kubernetes-group-version-kind.
Json kind_extension(const Resource& resource, const std::string& kind);
Json list_definition(const Resource& resource, const std::string& prefix);
/// Adds the schema of a type and all schemas that it refers to.
/// @param field  the name of the field that has this type; it selects the schema for a value of any type
void collect_schemas(const Type& type, const std::string& prefix, Json& definitions, std::string_view field = "");

}  // namespace skidpad::fakes::kube_apiserver
