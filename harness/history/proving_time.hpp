/// @file proving_time.hpp
/// The proving time that a run's version operator is configured with, and judged by.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

/// How long a new minor version emulates the previous one, unless a scenario says otherwise.
inline Duration proving_time(const Timers& timers) { return 30 * timers.healer_poll_interval; }

}  // namespace skidpad::history
