/// @file diagnosis.hpp
/// When a run gives up, it records what is stuck and why, for its report: one `diagnosis` event for each stuck object.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Looks for drains that a disruption budget holds, workloads that cannot create pods, and pods that are not Ready. Only reads, and takes
/// at most a few seconds.
Task<void> record_diagnosis(RunContext& run);

}  // namespace skidpad::scenario
