/// @file hard_days.hpp
/// Trouble that lasts all through a repair, so that one run brings it to every step that the scenario asks of a controller.
/// Promise: none of it keeps a sound controller from getting on for good, and all of it ends when the cluster has recovered, or at a limit.
#pragma once

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

enum class Day {
  second_tries,  ///< each different call to the API fails once, or each to the machine provider and etcd
  crashes,  ///< controllers are killed at each different write
  lost_answers,  ///< each different write takes effect unanswered, and the leaders' clocks are wrong
  bad,  ///< calls fail or lose their answers by chance, also the ones that went through before
  handovers,  ///< leaders are frozen at each different write until they have lost the lead
  absences,  ///< a node goes away at step after step: see absences.hpp
  much_later,  ///< the same faults again, after hours or weeks: see old_age.hpp
  with_a_past,  ///< likewise, and a worker has been away for a moment before the first
};

/// @param chance  none: each different call, once
scenario::Fault hitting(scenario::Fault fault, std::optional<runtime::Ratio> chance);
/// On every node where the controller may come to lead.
scenario::Fault trouble_with_calls(const std::string& controller, const char* how, std::optional<runtime::Ratio> chance);
/// After a timeout a controller cannot know that nothing happened, and may take the step for done.
const char* draw_error(runtime::Random& random);

/// For people: fault profile "each call fails once".
std::string_view name_of(Day day);

/// The cluster for these days. Kubelets wait ever longer with a controller that keeps ending: the day would be over after its first few
/// steps.
scenario::Scenario prepared_for(std::span<const Day> days, scenario::Scenario scenario);

/// Each follows the one before at once. None where the scenario has nobody who could have such a day, and none for the last three.
/// @param own_faults_last  so long; the limit lies beyond that, up to a quarter of an hour
std::vector<scenario::Fault> draw_day(Day day, const scenario::Scenario& scenario, Duration own_faults_last, const TimerValue& timer_value,
                                      runtime::Random& random);

}  // namespace skidpad::explore
