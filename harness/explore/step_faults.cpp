#include "harness/explore/step_faults.hpp"

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

std::vector<StepFault> step_faults_for(const TimedStep& step, const Scenario& scenario) {
  for (const Hints* const suite : hints()) {
    if (std::vector<StepFault> step_faults = suite->step_faults_at(step, scenario); !step_faults.empty()) return step_faults;
  }
  return {step_fault_of(1, types::power_off, "all_control_planes", hiccup_graces),
          step_fault_of(1, types::config_disk_full, "all_control_planes", hiccup_graces),
          step_fault_of(1, types::kill_process, "all_control_planes", 0, "kubelet")};
}

}  // namespace

StepFault step_fault_of(double weight, fault::Kind kind, const std::string& target, int graces, std::string_view process) {
  constexpr double grace_seconds = 50;
  StepFault step_fault{.fault = optional_fault(kind, target, process), .weight = weight, .seconds = grace_seconds * (graces + 1)};
  if (graces > 0) step_fault.fault.duration = language::parse_time_span(std::to_string(graces) + "x node_monitor_grace_period").value;
  step_fault.kind.append(kind().word).append(" ").append(process).append(" ").append(target).append(std::to_string(graces));
  return step_fault;
}

std::vector<std::string> each_of(const std::string& role, std::uint32_t count) {
  constexpr std::uint32_t nodes_max = 4;
  std::vector<std::string> targets(std::min(count, nodes_max));
  for (std::size_t index = 0; index < targets.size(); ++index) targets[index] = role + "_" + std::to_string(index);
  return targets;
}

std::vector<StepFault> step_faults_at(const TimedStep& step, const Scenario& scenario) {
  constexpr Duration long_wait = std::chrono::seconds(10), just_before = std::chrono::seconds(2);
  std::vector<StepFault> step_faults;
  for (StepFault& step_fault : step_faults_for(step, scenario)) {
    step_fault.fault.when = step.trigger;
    step_fault.fault.latest = rounded(step.after_faults + std::chrono::minutes(1));
    step_fault.kind += " at " + step.trigger;
    if (step.lasts == Duration::zero() || step.trigger.ends_with("_failed")) step_fault.weight *= 0.6;  // nothing is under way any more
    step_faults.push_back(step_fault);
    if (step.lasts < long_wait) continue;
    step_fault.fault.at = rounded(step.lasts - just_before);
    step_fault.kind += ", late";
    step_fault.weight *= 0.7;
    step_faults.push_back(std::move(step_fault));
  }
  return step_faults;
}

}  // namespace skidpad::explore
