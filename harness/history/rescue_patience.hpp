/// @file rescue_patience.hpp
/// The timeouts that a run's checkpointers are configured with, and judged by: how long a scheduler or controller-manager Deployment has no
/// Ready pod before a rescue pod is created, and how long one of its pods is Ready again before the rescue pod is removed.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

inline Duration rescue_patience(const Timers& timers) { return 12 * checkpoint_poll(timers); }

}  // namespace skidpad::history
