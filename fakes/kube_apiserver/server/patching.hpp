/// @file patching.hpp
/// A patch as a client sends it, in one of the three forms that change an object's JSON. (Server-side apply is the fourth:
/// field_owners.hpp.)
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The media type without parameters.
std::string patch_type(const Request& request);
/// Refuses a patch type that the kind does not support. Server-side apply is not accepted here.
void check_patch_type(const Resource& resource, const std::string& type);

class Patch {
 public:
  /// Errors in the patch are reported only when it is applied, because a missing object takes precedence.
  /// @param type  of the patched object; null for custom resources
  Patch(const Request& request, const Type* type);
  bool strategic() const { return media_type_ == "application/strategic-merge-patch+json"; }
  /// Duplicate fields, and unknown fields in JSON patch operations.
  const FieldComplaints& complaints() const { return complaints_; }
  /// Applies the patch, without validating the result. Throws ApiError.
  Json applied_to(Json object) const;
  /// The error that rejects the patched object.
  ApiError refused(Json object, const std::string& problem) const;
  /// Like refused(), for a result that does not fit its type.
  ApiError misfit(Json object, const DecodeError& error) const;

 private:
  std::string media_type_;
  const Type* type_;
  Json value_;
  FieldComplaints complaints_;
  std::string failure_;
};

}  // namespace skidpad::fakes::kube_apiserver
