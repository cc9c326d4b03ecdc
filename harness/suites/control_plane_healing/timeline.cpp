#include "harness/suites/control_plane_healing/timeline.hpp"

#include "harness/check/plane_moves.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::suites::control_plane_healing {

bool has_voter(const ControlPlaneLook& look, const std::string& machine) {
  return std::ranges::any_of(look.members, [&](const auto& member) { return member.second.machine == machine && !member.second.learner; });
}

Timeline::Timeline(const Observed& run, const ControlPlaneLimits& limits) : run(run), limits(limits), looks(run.all<ControlPlaneLook>()) {
  const ControlPlaneLook* previous = nullptr;
  Duration listed_until{};
  for (const ControlPlaneLook* const look : looks) {
    if (previous != nullptr) add_machine_changes(*previous, *look);
    if (std::exchange(previous, look) == last_list) listed_until = look->time - look->gap;
    if (look->members.empty()) continue;
    if (last_list != nullptr) add_removals(*look, listed_until);
    last_list = look;
  }
}

void Timeline::add_removals(const ControlPlaneLook& look, Duration since) {
  const Interval time{since, look.time};
  const bool is_restored = look.members.size() == 1 && since < look.time - look.gap && touches_any(run.outages("etcd"), time);
  if (is_restored) return;
  for (const auto& [id, member] : last_list->members) {
    if (!look.members.contains(id) && !was_step_of_move(run, "RemovingMember", member.machine, time)) {
      removals.push_back({id, member.machine, member.learner, last_list, &look, time});
    }
  }
}

void Timeline::add_machine_changes(const ControlPlaneLook& before, const ControlPlaneLook& after) {
  using Moved = history::PlanesLook::Machine;
  const auto opens_slot = [this](const std::string& name, const std::string& slot) {
    return name == slot && marked_machines(run, &Moved::added).contains(name);
  };
  for (const auto& [name, machine] : after.machines) {
    if (!machine.state.empty() && before.machine(name).state.empty() && !opens_slot(name, machine.slot)) {
      creations.push_back({name, machine.slot, &before, &after});
    }
  }
  const auto* const asked = run.last<core::MachineRequests>();
  if (asked == nullptr) return;
  const auto exists = [](const ControlPlaneLook::Machine& machine) { return !machine.state.empty() && machine.state != "Deleting"; };
  // The step alone is only a claim of the controller that moves the planes. So the mark is required too, by which planes_moved_safely
  // judges a retirement.
  const auto was_retired = [&](const std::string& name) {
    return was_step_of_move(run, "RemovingMachine", name, {after.time - after.gap, after.time}) &&
           marked_machines(run, &Moved::leaving).contains(name);
  };
  for (const auto& request : asked->requests) {
    const ControlPlaneLook::Machine machine = before.machine(request.machine);
    if (request.verb == "delete" && exists(machine) && !exists(after.machine(request.machine)) && !was_retired(request.machine)) {
      deletions.push_back({request.machine, machine.slot, &before, &after});
    }
  }
}

std::vector<Interval> Timeline::times(const std::string& machine, const Test& test) const {
  Periods periods;
  std::optional<ControlPlaneLook::Machine> seen;
  bool is_member_down = false;
  const auto retired = marked_machines(run, &history::PlanesLook::Machine::leaving);
  const Duration end = retired.contains(machine) ? retired.at(machine) : run.end;
  for (const Seen& event : run.events) {
    if (event.time > end) break;
    if (const Level* const etcd = event.level("etcd")) is_member_down = etcd->unhealthy.contains(machine);
    if (const auto* const look = event.as<ControlPlaneLook>(); look != nullptr && (seen || look->machines.contains(machine))) {
      seen = look->machine(machine);
    }
    if (seen) periods.set(event.time, test(*seen, is_member_down));
  }
  return periods.until(end);
}

bool Timeline::was_known(const std::string& machine, Duration end, const Test& test) const {
  // A controller checks the cluster right before each step, and waits 5 s at most for a member that does not answer.
  return std::ranges::any_of(times(machine, test),
                             [end](Interval time) { return time.begin <= end - 5s - heard_late_max && time.end >= end; });
}

std::vector<const KubernetesEvent*> Timeline::reports(const std::string& machine, std::string_view reason) const {
  std::vector<const KubernetesEvent*> events = run.all<KubernetesEvent>();
  std::erase_if(events, [&](const KubernetesEvent* event) {
    return event->source != "control-plane-healer" || event->subject != "Node/" + machine || event->reason != reason;
  });
  return events;
}

}  // namespace skidpad::suites::control_plane_healing
