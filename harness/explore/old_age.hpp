/// @file old_age.hpp
/// Skips hours or weeks between two faults. Only then does it show that a controller keeps state too long, or drops it too soon.
#pragma once

#include "harness/explore/side_faults.hpp"

namespace skidpad::explore {

/// A `skip_time` of an hour to a month, once the cluster has recovered. None where certificates are so short-lived that it would save
/// little.
std::optional<scenario::Fault> draw_skip(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random);

/// Powers a worker off until that is noticed, and on again before the worker is given up. Takes the first worker that the scenario names,
/// or any. None if the scenario has fewer than two workers.
std::optional<scenario::Fault> hiccup_for(const scenario::Scenario& scenario, const TimerValue& timer_value);

}  // namespace skidpad::explore
