/// @file claim_mounts.hpp
/// Which objects of a chart use a claim, and whether another version's programs still find its data. Pure.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

/// Whether the object uses the claim as a pod volume or through a claim template. Hooks do not count.
bool uses_claim(const Json& object, const Json& claim);

/// False if `before` mounts the claim, and in `after` the programs cannot reach its data: it is not mounted, is mounted only by init
/// containers or with another subPath, or is replaced at its path by another volume. Having fewer replicas loses no data, but having
/// different ordinals does.
bool is_still_mounted(const Json& claim, const std::vector<Manifest>& before, const std::vector<Manifest>& after);

}  // namespace skidpad::scenario
