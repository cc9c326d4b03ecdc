/// @file reboot_patience.hpp
/// The timeouts that the reboot coordinator of a run is given, and judged by: 10 and 15 minutes with default timers.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

inline Duration reboot_drain_timeout(const Timers& timers) { return 2 * timers.healer_unhealthy_after; }
inline Duration reboot_timeout(const Timers& timers) { return 3 * timers.healer_unhealthy_after; }

}  // namespace skidpad::history
