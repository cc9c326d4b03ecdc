/// @file proving_time.hpp
/// What the version operator of a run is told, and judged by.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

/// How long a new minor version behaves as the one before, unless a scenario says otherwise.
inline Duration proving_time(const Timers& timers) { return 30 * timers.healer_poll_interval; }

}  // namespace skidpad::history
