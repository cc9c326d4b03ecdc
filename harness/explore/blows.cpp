#include "harness/explore/blows.hpp"

#include "harness/explore/disturbances.hpp"

namespace skidpad::explore {

using scenario::Scenario;

namespace {

// In times that a node may be silent.
constexpr int hiccup_graces = 1, noticed_graces = 3, given_up_graces = 10;

Blow blow_of(double weight, std::string_view kind, const std::string& target, int graces = 0, std::string_view process = "") {
  constexpr double grace_seconds = 50;
  Blow blow{.fault = optional_fault(kind, target, process), .weight = weight, .seconds = grace_seconds * (graces + 1)};
  if (graces > 0) blow.fault.duration = language::parse_time_span(std::to_string(graces) + "x node_monitor_grace_period").value;
  blow.kind.append(kind).append(" ").append(process).append(" ").append(target).append(std::to_string(graces));
  return blow;
}

/// One of them is the node that the step is about, one has had its turn, and one has it before it.
std::vector<std::string> each_of(const std::string& role, std::uint32_t count) {
  constexpr std::uint32_t nodes_max = 4;
  std::vector<std::string> targets(std::min(count, nodes_max));
  for (std::size_t index = 0; index < targets.size(); ++index) targets[index] = role + "_" + std::to_string(index);
  return targets;
}

std::vector<Blow> blows_for_healer(const TimedStep& step, const Scenario& scenario) {
  std::vector<Blow> blows = {blow_of(0.7, "kill_process", "all_control_planes", given_up_graces, "node_healer"), blow_of(0.5, "stop_process", "all_control_planes", hiccup_graces, "kube_apiserver")};
  for (const std::string& worker : each_of("worker", std::min(scenario.topology.workers, 2U))) blows.push_back(blow_of(0.6, "power_off", worker, noticed_graces));
  if (step.trigger.ends_with(":machine_created") || step.trigger.ends_with(":remediation_finished")) blows.push_back(blow_of(3, "destroy_machine", "new_worker"));
  return blows;
}

std::vector<Blow> blows_for_etcd_operator(const TimedStep& step, const Scenario& scenario) {
  const bool has_no_leader = step.trigger.find(":re") != std::string::npos || step.trigger.ends_with(":quorum_lost") || step.trigger.ends_with(":no_backup");
  const bool has_no_pods = step.trigger.ends_with(":recovery_step:restore");
  std::vector<Blow> blows;
  if (!has_no_pods) blows.push_back(blow_of(0.6, "delete_pods", "all_workers", 0, "etcd"));
  for (const std::string& worker : each_of("worker", scenario.topology.workers)) blows.push_back(blow_of(has_no_leader ? 0.6 : 1.2, "power_off", worker, noticed_graces));
  if (has_no_leader) {
    if (!has_no_pods) blows.push_back(blow_of(1, "disk_full", "all_workers", hiccup_graces));
    blows.push_back(blow_of(1, "power_off", "all_workers", hiccup_graces));
    return blows;
  }
  blows.push_back(blow_of(0.7, "stop_process", "managed_etcd_leader", hiccup_graces, "etcd"));
  if (scenario.controllers.etcd_operator().value().size > 1) blows.push_back(blow_of(0.7, "partition", "managed_etcd_follower", hiccup_graces));
  return blows;
}

std::vector<Blow> blows_for_version_operator(const TimedStep& step, const Scenario& scenario) {
  std::vector<Blow> blows;
  if (step.trigger.find(":etcd_") != std::string::npos) {
    for (const std::string& member : each_of("etcd", scenario.topology.etcd > 1 ? scenario.topology.etcd : 0)) {
      blows.push_back(blow_of(1.5, "partition", member, hiccup_graces));
      blows.back().fault.from = language::parse_target("all_etcd").value;
      blows.push_back(blow_of(0.7, "stop_process", member, hiccup_graces, "etcd"));
    }
    return blows;
  }
  if (step.trigger.find(":node_") != std::string::npos || step.trigger.ends_with(":kubelet")) {
    for (const std::string& worker : each_of("worker", scenario.topology.workers)) blows.push_back(blow_of(1, "stop_process", worker, noticed_graces, "kubelet"));
  }
  const double weight = step.trigger.ends_with(":api_server_replaced") || step.trigger.ends_with(":kube_apiserver") ? 1.5 : 0.5;
  for (const std::string& node : each_of("control_plane", may_lose_control_plane_node(scenario) ? scenario.topology.control_plane : 0)) {
    for (const std::string_view kind : {"power_off", "partition"}) blows.push_back(blow_of(weight, kind, node, noticed_graces));
    blows.push_back(blow_of(weight / 2, "stop_process", node, hiccup_graces, "kube_apiserver"));
  }
  return blows;
}

std::vector<Blow> blows_for(const TimedStep& step, const Scenario& scenario) {
  if (step.trigger.starts_with("node_healer:")) return blows_for_healer(step, scenario);
  if (step.trigger.starts_with("etcd_operator:")) return blows_for_etcd_operator(step, scenario);
  if (step.trigger.starts_with("version_operator:")) return blows_for_version_operator(step, scenario);
  if (step.trigger.starts_with("pod_spreader:")) return {blow_of(1, "power_off", "one_worker", noticed_graces)};
  return {blow_of(1, "power_off", "all_control_planes", hiccup_graces), blow_of(1, "config_disk_full", "all_control_planes", hiccup_graces), blow_of(1, "kill_process", "all_control_planes", 0, "kubelet")};
}

}  // namespace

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
