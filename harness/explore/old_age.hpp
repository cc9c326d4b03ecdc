/// @file old_age.hpp
/// Hours or weeks between two troubles, skipped: what a controller forgets to forget, or forgets too soon, shows only then.
#pragma once

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

/// A `skip_time` of an hour to a month, once the cluster has recovered. None where certificates are so short-lived that it would save
/// little.
std::optional<scenario::Fault> draw_skip(const scenario::Scenario& scenario, const TimerValue& timer_value, runtime::Random& random);

/// A worker is without power until that is noticed, and back before it is given up: the first that the scenario names, or any. None where
/// it has but one.
std::optional<scenario::Fault> hiccup_for(const scenario::Scenario& scenario, const TimerValue& timer_value);

}  // namespace skidpad::explore
