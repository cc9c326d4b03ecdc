// Machines that have to wait are replaced in order of urgency, and the administrator is told why they wait.
#include "harness/suites/control_plane_healing/judges.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

/// Lower values are more urgent.
int urgency_of(const ControlPlaneLook::Machine& machine) {
  if (machine.wish == "replace") return 0;
  return machine.node.empty() ? 1 : 2;
}

Findings judge_turns(const Timeline& it) {
  Findings found;
  std::size_t choices = 0;
  for (auto first = it.deletions.begin(); first != it.deletions.end(); ++first) {
    for (auto later = first + 1; later != it.deletions.end(); ++later) {
      const ControlPlaneLook::Machine chosen = first->before->machine(first->machine), waiting = first->before->machine(later->machine);
      if (waiting.state.empty() || (waiting.is_healthy() && waiting.wish != "replace")) continue;
      ++choices;
      if (urgency_of(waiting) < urgency_of(chosen)) {
        found.at({"passed_over", later->machine}, first->after->time,
                 first->machine + " was replaced before " + later->machine + ", which was more urgent");
      }
    }
  }
  if (choices == 0) return found.nothing_to_judge("no two control-plane machines waited at the same time");
  return found.held_if(it.run.has_ended, "the more urgent machine came first in " + counted(choices, "pair"));
}

Findings judge_refusals(const Timeline& it) {
  using Machine = ControlPlaneLook::Machine;
  Findings found;
  std::set<std::string> machines;
  for (const ControlPlaneLook* const look : it.looks) {
    for (const auto& [name, machine] : look->machines) machines.insert(name);
  }
  const Duration reaction = it.run.timers.node_monitor_grace_period + it.run.timers.leader_lease_duration + it.run.look;
  std::size_t refusals = 0;
  for (const std::string& name : machines) {
    const auto has_reported = [&](std::string_view reason) {
      return std::ranges::any_of(it.reports(name, reason), [](const KubernetesEvent* event) { return !event->message.empty(); });
    };
    const bool was_refused = has_reported("Deferred") || has_reported("CannotBeRemediated");
    refusals += was_refused ? 1 : 0;
    if (was_refused) continue;
    const auto starts = it.reports(name, "RemediationStarted");
    const auto require_within = [&](Duration patience, const Timeline::Test& needs_replacing) {
      for (Interval time : it.times(name, needs_replacing)) {
        if (!starts.empty()) time.end = std::clamp(starts.back()->time, time.begin, time.end);
        found.lasted({"unexplained", name}, time, patience + reaction, name + " was not replaced, and no Event gave a reason");
      }
    };
    require_within(0s, [](const Machine& machine, bool) { return machine.wish == "replace" || machine.state.empty(); });
    require_within(it.limits.unhealthy_after, [](const Machine& machine, bool) { return machine.node == "NotReady"; });
  }
  if (refusals == 0 && found.violations.empty()) return found.nothing_to_judge("no replacement was refused");
  return found.held_if(it.run.has_ended, counted(refusals, "machine") + " had to wait, and an Event said why");
}

}  // namespace

const GuaranteeType guarantee::control_plane_in_order{
    .name = "control_plane_in_order",
    .claim = "Marked control-plane machines were replaced first, and then those without a Node",
    .details = "Reads `control_plane` and `machine_requests`. Ask for it only where no gate holds back the more urgent machine.",
    .judged = Judged::when_asked,
    .judge = on_timeline<judge_turns>,
    .traits = needs_peace | about_the_end};

const GuaranteeType guarantee::refusals_explained{
    .name = "refusals_explained",
    .claim = "An Event gave the reason for each control-plane machine that was due and not replaced",
    .details = "Compares `control_plane` with the Events Deferred and CannotBeRemediated.",
    .judged = Judged::when_asked,
    .judge = on_timeline<judge_refusals>,
    .traits = needs_peace | about_the_end};

}  // namespace skidpad::suites::control_plane_healing
