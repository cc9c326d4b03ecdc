/// @file claim_mounts.hpp
/// Which objects of a chart use a claim, and whether another version's programs still find its data. Pure.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

/// As a volume of its pods, or by a template. Hooks do not count.
bool uses_claim(const Json& object, const Json& claim);

/// False if `before` mounts the claim, and in `after` its data is out of the programs' reach: not mounted, mounted only by init containers
/// or by another subPath, or replaced at its path by another volume. Fewer replicas lose nothing, but other ordinals do.
bool is_still_mounted(const Json& claim, const std::vector<Manifest>& before, const std::vector<Manifest>& after);

}  // namespace skidpad::scenario
