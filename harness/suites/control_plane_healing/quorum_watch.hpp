/// @file quorum_watch.hpp
/// Asks every etcd member and the machine provider, never the healer, and records the events of quorum_events.hpp and `etcd_recovery`.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::suites::control_plane_healing {

/// Runs until it is stopped.
runtime::Task<void> watch_quorum_repairs(scenario::RunContext& run);

}  // namespace skidpad::suites::control_plane_healing
