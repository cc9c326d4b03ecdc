/// @file existing_cluster_runs.hpp
/// `skidpad run` with the drivers kind and remote, where runs take minutes and share a cluster.
/// Promise: scenarios that do not apply are named before the first run, and the same command resumes an interrupted list.
#pragma once

#include <vector>

#include "harness/cli/run/run_planning.hpp"

namespace skidpad::cli {

/// Exit code: the worst verdict of all runs.
int run_on_existing(const Installation& installation, RunCommand command, std::vector<scenario::FoundScenario> all);

}  // namespace skidpad::cli
