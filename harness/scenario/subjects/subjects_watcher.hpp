/// @file subjects_watcher.hpp
/// Finds the subjects of a run: the scenario's workload, what it installs or applies, and the workloads that operators create for that.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

std::unique_ptr<Watcher> subjects_watcher_for(RunContext& run);

/// What `pods_ready` counts.
Health workload_pods(const RunContext& run);

}  // namespace skidpad::scenario
