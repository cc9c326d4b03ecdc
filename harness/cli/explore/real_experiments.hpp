/// @file real_experiments.hpp
/// Experiments of an exploration on real processes: each is a run of this program, with a cluster of its own.
/// Promise: no cluster outlives this process. A stop signal ends the experiment that runs, and no further one begins.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/explore/real/warm_cluster.hpp"

namespace skidpad::cli {

/// @param arguments  of `skidpad run`: --assets and the like
/// @param place      path prefix of the folder in which an experiment is recorded before it is moved or removed; beside the kept
/// experiments
explore::TryExperiments experiments_on_processes(const Installation& installation, std::vector<std::string> arguments, std::string place);

}  // namespace skidpad::cli
