// A node is empty when it reboots, a drain ends in time or is reported, and an administrator's cordon stays.
#include "harness/suites/reboots/judges.hpp"

namespace skidpad::suites::reboots {
namespace {

void check_empty(const Observed& run, const Reboot& reboot, Findings& found) {
  std::set<std::string> pods;
  for (const Seen& event : run.events) {
    const ObjectSeen* const pod = event.workload_pod();
    if (pod == nullptr || event.time > reboot.time.begin) continue;
    if (pod->node == reboot.node && !pod->is_deleted() && !pod->has_finished()) pods.insert(pod->name());
    else pods.erase(pod->name());
  }
  if (!pods.empty()) {
    found.at({"not_drained", reboot.node}, reboot.time.begin,
             reboot.node + " was rebooted with " + listed({pods.begin(), pods.end()}) + " on it");
  }
}

/// @param cordon  a time in which the node was cordoned
void check_cordon(const JudgedRun& run, const std::string& node, Interval cordon, Findings& found) {
  for (const Premise& maintenance : run.premises({Effect::node_drained})) {
    if (!maintenance.is_on(node) || !maintenance.time.contains(cordon.begin)) continue;
    if (cordon.end < std::min(run.end, maintenance.time.end - heard_late_max)) {
      found.at({"uncordoned", node}, cordon.end, node + " was uncordoned although its administrator had cordoned it");
    }
    return;
  }
  if (!state_at<RebootRequest>(run, node, cordon.begin + 2 * watch_interval(run.timers)).needed) return;
  Interval drain = cordon;
  for (const Reboot& reboot : reboots_of(run)) {
    if (reboot.node == node && drain.contains(reboot.time.begin)) drain.end = reboot.time.begin;
  }
  found.lasted({"endless", node}, drain, history::reboot_drain_timeout(run.timers) + run.look, node + " was cordoned and not rebooted");
  const Interval heard{cordon.begin, cordon.end + run.look};
  const bool was_given_up = drain.end == cordon.end && cordon.end < run.end;
  if (was_given_up && drain.length() >= history::reboot_drain_timeout(run.timers) && !has_event(run, node, "DrainTimedOut", heard) &&
      !has_event(run, node, "RebootCalledOff", heard)) {
    found.at({"unreported", node}, cordon.end, "the drain of " + node + " timed out without an Event");
  }
}

Findings judge_drains(const JudgedRun& run) {
  Findings found;
  if (run.last<RebootRequest>() == nullptr) return found.left_out();
  for (const Reboot& reboot : reboots_of(run)) check_empty(run, reboot, found);
  std::map<std::string, Periods> cordons;
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const node = event.node()) cordons[node->name()].set(event.time, node->unschedulable);
  }
  for (const auto& [node, periods] : cordons) {
    const auto last = state_at<ObjectSeen>(run, "Node/" + node, run.end);
    for (const Interval cordon : periods.until(run.end)) {
      if (!last.is_deleted() || !cordon.contains(last.time)) check_cordon(run, node, cordon, found);
    }
  }
  return found.held_if(run.has_ended, "no node was rebooted with pods of the workload on it");
}

}  // namespace

const GuaranteeType guarantee::drained_before_reboot{
    .name = "drained_before_reboot",
    .claim = "Every node was drained before its reboot, and no administrator's cordon was lifted",
    .when = "the reboot coordinator runs",
    .details =
        "Reads `machine_down`, and `object` events of nodes and pods. A drain must end with an Event after twice `healer_unhealthy_after`.",
    .requestable = true,
    .judge_faults = judge_drains};

}  // namespace skidpad::suites::reboots
