/// @file rescue_patience.hpp
/// What the checkpointers of a run are told, and judged by: for how long no pod of a scheduler's or controller-manager's Deployment is
/// Ready before one is made in their place, and for how long one is Ready again before that goes.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::history {

inline Duration rescue_patience(const Timers& timers) { return 12 * checkpoint_poll(timers); }

}  // namespace skidpad::history
