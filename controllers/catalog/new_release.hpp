/// @file new_release.hpp
/// Describes a Kubernetes release that a catalog names but the version operator does not know yet. Pure.
#pragma once

#include <map>
#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::controllers::catalog {

/// release.json by release, as docs/controllers/version-operator.md has them.
using Releases = std::map<std::string, Json>;

/// The release.json for the version operator: a copy of the closest known release, with this version as the image tag. Null if the release
/// is already known, if the version is malformed, or if no known release is older or of the same minor version.
Json new_release(const Releases& known, const std::string& version);

}  // namespace skidpad::controllers::catalog
