/// @file fit_releases.hpp
/// Chooses the releases for an upgrade scenario on a real cluster that skidpad creates. There, each release without a flaw must come from a
/// node image.
/// Promise: a release that replaces another is reported, and a scenario whose releases are unavailable is not applicable.
#pragma once

#include "harness/scenario/planning/fit_to_cluster.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// Chooses the release that the cluster starts with, and turns `next_minor`, `--to` and the like into versions. Call it before
/// fit_to_cluster().
/// @param options  `kubernetes_releases` are those that have a node image, the preferred ones first. Sets `release`, and uses up
/// `upgrade_to`.
Fit fit_releases(Scenario& scenario, RunOptions& options);

}  // namespace skidpad::scenario
