/// @file structure_validation.hpp
/// Checks that the schema of a CustomResourceDefinition is structural. Its outline (the part outside anyOf, allOf, oneOf and not) must name
/// the type of every field. The parts inside may only restrict values.
/// Source: apiserver/schema/{validation,complete}.go and defaulting/validation.go of apiextensions v1.32.
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

/// @param path  of the whole schema, "spec.validation.openAPIV3Schema"
void check_structure(const Json& schema, const std::string& path, FieldErrors& errors);
/// Checks that the defaults in a structural schema are valid against that schema.
void check_schema_defaults(const Json& schema, const std::string& path, FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
