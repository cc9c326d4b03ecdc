/// @file new_release.hpp
/// A release of Kubernetes that a catalog names and nobody has told the version operator of. Pure.
#pragma once

#include <map>
#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::controllers::catalog {

/// release.json by release, as docs/controllers/version-operator.md has them.
using Releases = std::map<std::string, Json>;

/// What the version operator is to be told: the same as of the release that is closest, with images of its own tag. Null for a release that
/// is known, that is none, or that has no relative among the known ones.
Json new_release(const Releases& known, const std::string& version);

}  // namespace skidpad::controllers::catalog
