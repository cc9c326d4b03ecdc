/// @file release_contents.hpp
/// The managed objects and the migration of an offered release, in the form that the version operator reads.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// The keys `objects` and `migration` of release.json, if the release has them.
Json contents_of(const KubernetesRelease& release);
/// Why the operator would refuse these contents, as "FIELD: problem"; "" if it would accept them.
std::string contents_problem(const KubernetesRelease& release);

}  // namespace skidpad::cluster
