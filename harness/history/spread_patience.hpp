/// @file spread_patience.hpp
/// The retry time that a run's pod spreader is configured with, and judged by.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

/// How long the spreader leaves a workload alone after the scheduler has put its pod back. With the default poll interval of 10 s, this is
/// the spreader's own default of 10 minutes.
inline Duration spread_retry(const Timers& timers) { return 60 * timers.healer_poll_interval; }

}  // namespace skidpad::history
