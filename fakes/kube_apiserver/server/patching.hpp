/// @file patching.hpp
/// A patch as a client sends it, in one of the three forms that change an object's JSON. (Server-side apply is the fourth:
/// field_owners.hpp.)
#pragma once

#include "fakes/kube_apiserver/server/request.hpp"

namespace skidpad::fakes::kube_apiserver {

/// The media type without parameters.
std::string patch_type(const Request& request);
/// Refuses what the kind cannot be patched with; an applied configuration is no such patch.
void check_patch_type(const Resource& resource, const std::string& type);

class Patch {
 public:
  /// What is wrong with the text is said when it meets an object: one that is not there is worse.
  /// @param type  of what is patched; null for custom resources
  Patch(const Request& request, const Type* type);
  bool strategic() const { return media_type_ == "application/strategic-merge-patch+json"; }
  /// Fields given twice, and unknown ones of JSON patch operations.
  const FieldComplaints& complaints() const { return complaints_; }
  /// The object with the patch on it, whatever comes of that. Throws ApiError.
  Json applied_to(Json object) const;
  /// The refusal of what came of it.
  ApiError refused(Json object, const std::string& problem) const;
  /// The same where the result does not fit its type.
  ApiError misfit(Json object, const DecodeError& error) const;

 private:
  std::string media_type_;
  const Type* type_;
  Json value_;
  FieldComplaints complaints_;
  std::string failure_;
};

}  // namespace skidpad::fakes::kube_apiserver
