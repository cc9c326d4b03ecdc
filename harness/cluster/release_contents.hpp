/// @file release_contents.hpp
/// The managed objects and the migration of an offered release, in the form that the version operator reads.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// Those of the keys `objects` and `migration` of release.json that the release has.
Json contents_of(const KubernetesRelease& release);
/// Why the operator would refuse them, as "FIELD: what"; "" if it would not.
std::string contents_problem(const KubernetesRelease& release);

}  // namespace skidpad::cluster
