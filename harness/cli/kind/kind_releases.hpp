/// @file kind_releases.hpp
/// The releases that a kind cluster can be upgraded between: each comes from a node image.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::cli {

/// The releases that have a node image, in order of preference: `to`, the default image, the engine's images from newest to oldest, and
/// kind's known images. Throws UsageError if there is no upgrade from `from` to `to`.
/// @param from, to  as --from and --to give them, or ""
std::vector<cluster::KubernetesRelease> find_kind_releases(const std::string& from, const std::string& to);

/// One call of kind-configs/provider/release.sh for each node.
struct StagedRelease {
  std::string verb;
  std::string version;
  std::string source;
};
/// Leaves out a release that is offered only to be refused.
std::vector<StagedRelease> releases_to_stage(const scenario::RunPlan& plan);

/// Pulls the images early, so that no cluster is created in vain. Throws UsageError if an image of the plan's releases is missing and
/// cannot be pulled.
void pull_node_images(const scenario::RunPlan& plan);

}  // namespace skidpad::cli
