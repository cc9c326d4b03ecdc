/// @file embedded_objects.hpp
/// Checks the kind, version and metadata of objects embedded in custom resources (x-kubernetes-embedded-resource).
#pragma once

#include "fakes/kube_apiserver/api/api_error.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The kind, the version or the metadata is of a type that cannot be read.
class EmbeddedError : public DecodeError {
 public:
  explicit EmbeddedError(FieldError found) : DecodeError(found.field + ": " + found.message), error(std::move(found)) {}
  const FieldError error;
};

/// Drops unknown fields from the metadata. Throws EmbeddedError.
void shape_embedded(Json& object, const std::string& path, FieldComplaints* complaints);
/// Checks all embedded objects in a value.
void check_embedded_objects(const Json& value, const Json& schema, const std::string& path, FieldErrors& errors);

}  // namespace skidpad::fakes::kube_apiserver
