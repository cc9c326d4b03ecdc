/// @file planned_conduct.hpp
/// What a run's plan takes from the limits and promises of users' controllers.
#pragma once

#include "harness/history/conduct_events.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// By name: the conduct of `controllers.own` and `own_controller` and, in a trial, of the bundled controllers.
std::map<std::string, Conduct> conducts_of(const Scenario& scenario);

/// How long the user's node healer waits before it acts; none if no controller is declared as one.
std::optional<Duration> own_healer_wait(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value);

history::ConductAsked as_recorded(const Conduct& conduct, const Topology& topology, const std::function<Duration(Timer)>& timer_value);

/// Asks for the conduct guarantees by name, so that no run passes without evidence for them.
void ask_for_conduct(const Scenario& scenario, history::Expectations& expectations);

}  // namespace skidpad::scenario
