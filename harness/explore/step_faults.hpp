/// @file step_faults.hpp
/// A step fault is a second fault at a certain step of a repair or an upgrade. It takes away something that the controller relies on just
/// then.
#pragma once

#include "harness/explore/moments.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

struct StepFault {
  scenario::Fault fault;  ///< including its trigger
  std::string kind;       ///< equal for the same fault at the same step, in any scenario
  double weight = 1;      ///< relative priority
  double seconds = 0;     ///< the time that it adds to a run, with stock timers
};

// In multiples of node_monitor_grace_period.
inline constexpr int hiccup_graces = 1, noticed_graces = 3, given_up_graces = 10;

StepFault step_fault_of(double weight, fault::Kind kind, const std::string& target, int graces = 0, std::string_view process = "");
/// The first few nodes of a role, as targets. They cover the node that a step acts on, a node that is already done, and one that is still
/// to come.
std::vector<std::string> each_of(const std::string& role, std::uint32_t count);

/// All faults that fit the scenario: at the step, and just before the next step if that comes much later.
std::vector<StepFault> step_faults_at(const TimedStep& step, const scenario::Scenario& scenario);

}  // namespace skidpad::explore
