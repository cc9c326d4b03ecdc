/// @file fault_profiles.hpp
/// Fault profiles: faults that last through a whole repair, so that one run disturbs every step that the scenario requires of a
/// controller.
/// Promise: no profile blocks a correct controller permanently. Each ends when the cluster has recovered, or at a time limit.
#pragma once

#include "harness/explore/side_faults.hpp"

namespace skidpad::explore {

enum class FaultProfile {
  second_tries,  ///< each distinct call fails once: either API calls, or calls to the machine provider and etcd
  crashes,  ///< controllers are killed at each distinct write
  lost_answers,  ///< each distinct write takes effect but loses its response, and the leaders' clocks are wrong
  bad,  ///< calls fail or lose their responses at random, including calls that succeeded before
  handovers,  ///< leaders are frozen at each distinct write until they have lost leadership
  absences,  ///< a node goes down at successive steps: see absences.hpp
  much_later,  ///< the same faults again, after hours or weeks: see old_age.hpp
  with_a_past,  ///< like much_later, and a worker is briefly down before the first fault
};

/// @param chance  none = hit each distinct call once
scenario::Fault hitting(scenario::Fault fault, std::optional<runtime::Ratio> chance);
/// Disturbs the controller's calls on every node where it may become the leader.
scenario::Fault trouble_with_calls(const std::string& controller, const char* how, std::optional<runtime::Ratio> chance);
/// After a timeout a controller cannot know that nothing happened, and may take the step for done.
const char* draw_error(runtime::Random& random);

/// The human-readable name, such as: fault profile "each call fails once".
std::string_view name_of(FaultProfile fault_profile);

/// Adapts the cluster to these fault profiles by capping the restart back-off. Otherwise kubelets would wait ever longer to restart a
/// crashing controller, and the profile would end after its first few steps.
scenario::Scenario prepared_for(std::span<const FaultProfile> fault_profiles, scenario::Scenario scenario);

/// The faults of a profile, each directly after the previous one. Empty if the scenario has no controller that the profile applies to, and
/// for the last three values of FaultProfile.
/// @param own_faults_last  how long the scenario's own faults last; the time limit is longer than that, up to 15 minutes
std::vector<scenario::Fault> draw_fault_profile(FaultProfile fault_profile, const scenario::Scenario& scenario, Duration own_faults_last,
                                                const TimerValue& timer_value, runtime::Random& random);

}  // namespace skidpad::explore
