#include "harness/explore/blows.hpp"

#include "harness/explore/hints.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

std::vector<Blow> blows_for(const TimedStep& step, const Scenario& scenario) {
  for (const Hints* const suite : hints()) {
    if (std::vector<Blow> blows = suite->blows_at(step, scenario); !blows.empty()) return blows;
  }
  return {blow_of(1, types::power_off, "all_control_planes", hiccup_graces),
          blow_of(1, types::config_disk_full, "all_control_planes", hiccup_graces),
          blow_of(1, types::kill_process, "all_control_planes", 0, "kubelet")};
}

}  // namespace

Blow blow_of(double weight, fault::Kind kind, const std::string& target, int graces, std::string_view process) {
  constexpr double grace_seconds = 50;
  Blow blow{.fault = optional_fault(kind, target, process), .weight = weight, .seconds = grace_seconds * (graces + 1)};
  if (graces > 0) blow.fault.duration = language::parse_time_span(std::to_string(graces) + "x node_monitor_grace_period").value;
  blow.kind.append(kind().word).append(" ").append(process).append(" ").append(target).append(std::to_string(graces));
  return blow;
}

std::vector<std::string> each_of(const std::string& role, std::uint32_t count) {
  constexpr std::uint32_t nodes_max = 4;
  std::vector<std::string> targets(std::min(count, nodes_max));
  for (std::size_t index = 0; index < targets.size(); ++index) targets[index] = role + "_" + std::to_string(index);
  return targets;
}

std::vector<Blow> blows_at(const TimedStep& step, const Scenario& scenario) {
  constexpr Duration long_wait = std::chrono::seconds(10), just_before = std::chrono::seconds(2);
  std::vector<Blow> blows;
  for (Blow& blow : blows_for(step, scenario)) {
    blow.fault.when = step.trigger;
    blow.fault.latest = rounded(step.after_faults + std::chrono::minutes(1));
    blow.kind += " at " + step.trigger;
    if (step.lasts == Duration::zero() || step.trigger.ends_with("_failed")) blow.weight *= 0.6;  // nothing is under way any more
    blows.push_back(blow);
    if (step.lasts < long_wait) continue;
    blow.fault.at = rounded(step.lasts - just_before);
    blow.kind += ", late";
    blow.weight *= 0.7;
    blows.push_back(std::move(blow));
  }
  return blows;
}

}  // namespace skidpad::explore
