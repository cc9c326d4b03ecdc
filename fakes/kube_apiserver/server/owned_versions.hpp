/// @file owned_versions.hpp
/// A change to an object, converted to each API version that its field managers use.
/// Source: Updater.update of structured-merge-diff, and the real server's answers.
#pragma once

#include <optional>

#include "fakes/kube_apiserver/api/managed_fields.hpp"

namespace skidpad::fakes::kube_apiserver {

class OwnedVersions {
 public:
  /// @param resource  the version that `old` and `now` are in; all three must outlive this object
  OwnedVersions(const Resource& resource, const Json& old, const Json& now) : resource_(resource), old_(old), now_(now) {}
  /// Null if the object has no such version. Its managers are then dropped, as for Events written through the other API group.
  /// Throws ApiError 500 if the object does not fit the version.
  const FieldDifference* difference(const std::string& api_version);

 private:
  const Resource& resource_;
  const Json& old_;
  const Json& now_;
  std::map<std::string, std::optional<FieldDifference>> differences_;
};

/// Throws ApiError 500 if an object does not fit another version of its definition. Built-in kinds always do.
void check_fits_version(const Json& object, const Resource& resource, const std::string& api_version, const std::string& prefix);

}  // namespace skidpad::fakes::kube_apiserver
