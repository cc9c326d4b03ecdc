/// @file writer_watch.hpp
/// Records where the stateful pods run, from the machines' process lists: the API knows nothing of a node that is cut off.
/// Limits: an overlap that is shorter than the time between two sweeps can be missed.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::node_healing {

/// Runs until stopped.
runtime::Task<void> watch_writers(scenario::RunContext& run);

}  // namespace skidpad::suites::node_healing
