// Members leave etcd safely, and no member outlives its machine.
#include "harness/client/machines/replacement_name.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

Findings judge_removal_quorum(const Timeline& it) {
  Findings found;
  const auto is_down = [](const ControlPlaneLook::Machine& machine, bool is_member_down) {
    return is_member_down || machine.state != "Running" || machine.node != "Ready";
  };
  std::size_t count = 0;
  for (const MemberRemoval& removal : it.removals) {
    if (removal.was_learner) continue;
    ++count;
    std::size_t voters = 0, healthy = 0;
    for (const auto& [id, member] : removal.after->members) {
      if (member.learner && removal.before->members.contains(id)) {
        found.within({"learner_present", removal.machine}, removal.time,
                     "the member of " + removal.machine + " was removed while " + id + " was a learner");
      }
      if (member.learner) continue;
      ++voters;
      if (!it.was_known(member.machine, removal.time.begin, is_down)) ++healthy;
    }
    if (healthy <= voters / 2) {
      found.within({"no_quorum", removal.machine}, removal.time,
                   "removing the member of " + removal.machine + " left " + std::to_string(healthy) + " of " + counted(voters, "voter") +
                       " on healthy nodes");
    }
  }
  if (it.looks.back() != it.last_list) return found.cannot_tell("etcd had no leader to list its members at the end");
  return found.held_if(it.run.has_ended, counted(count, "voter") + " removed, and the quorum never depended on an unhealthy node");
}

Findings judge_leadership(const Timeline& it) {
  Findings found;
  std::string unseen;
  for (const MemberRemoval& removal : it.removals) {
    if (removal.before->leader != removal.id) continue;
    const auto failures = it.reports(removal.machine, "LeadershipNotMoved"), starts = it.reports(removal.machine, "RemediationStarted");
    if (!failures.empty() && !starts.empty() && removal.time.end - starts.front()->time + heard_late_max >= it.limits.handover_timeout) {
      continue;
    }
    // A new leader is in place for a poll interval before the removal, so a longer gap between observations can hide the handover.
    if (removal.time.length() >= it.run.timers.healer_poll_interval) {
      unseen = removal.machine;
    } else {
      found.within({"still_leader", removal.machine}, removal.time, "the member of " + removal.machine + " was removed while it led etcd");
    }
  }
  if (!unseen.empty()) return found.cannot_tell("no leader was seen just before the member of " + unseen + " was removed");
  if (it.removals.empty()) return found.nothing_to_judge("no member was removed");
  return found.held_if(it.run.has_ended, counted(it.removals.size(), "member") + " removed, none while it led and could hand over");
}

Findings judge_members_match(const Timeline& it) {
  Findings found;
  for (const MachineChange& deletion : it.deletions) {
    if (has_voter(*deletion.after, deletion.machine)) {
      found.at({"machine_first", deletion.machine}, deletion.after->time,
               deletion.machine + " was deleted while its member still had a vote");
    }
  }
  for (const auto& [id, member] : it.last_list->members) {
    if (std::ranges::count(it.deletions, member.machine, &MachineChange::machine) > 0) {
      found.missed({"member_left", member.machine}, {it.run.end, it.run.end},
                   "etcd still lists member " + id + " of the deleted machine " + member.machine);
    }
  }
  for (const MachineChange& creation : it.creations) {
    for (const auto& [id, member] : creation.after->members) {
      if (!creation.before->members.contains(id) || !client::machines::generation_in(creation.slot, member.machine) ||
          member.machine == creation.machine) {
        continue;
      }
      found.at({"member_left", member.machine}, creation.after->time,
               creation.machine + " was created while etcd still listed the " + (member.learner ? "learner of " : "member of ") +
                   member.machine);
    }
    if (!it.looks.back()->machine(creation.machine).is_healthy()) continue;
    for (const auto& [name, machine] : it.looks.back()->machines) {
      if (machine.slot == creation.slot && name != creation.machine) {
        found.missed(
            {"predecessor_left", name}, {it.run.end, it.run.end},
            name + " still has a " + (machine.state.empty() ? "Node" : "machine") + ", although " + creation.machine + " has replaced it");
      }
    }
  }
  if (it.creations.empty() && it.deletions.empty()) return found.nothing_to_judge("no control-plane machine was created or deleted");
  return found.held_if(it.run.has_ended, counted(it.creations.size(), "machine") + " created, and no old member, machine or Node was left");
}

}  // namespace

const GuaranteeType guarantee::removal_keeps_quorum{
    .name = "removal_keeps_quorum",
    .claim = "A voter left the cluster's etcd only if most others were healthy, and there was no learner",
    .when = "the control-plane healer runs",
    .details = "Reads `control_plane` and `level`. A member whose Node is not Ready does not count as healthy.",
    .requestable = true,
    .judge = on_timeline<judge_removal_quorum>};

const GuaranteeType guarantee::leadership_moved_first{
    .name = "leadership_moved_first",
    .claim = "etcd's leader handed over before its member was removed",
    .when = "the control-plane healer removed a member",
    .details = "Reads `control_plane`. The removal may go ahead after the handover timeout, if an Event reports that the handover failed.",
    .requestable = true,
    .judge = on_timeline<judge_leadership>};

const GuaranteeType guarantee::members_match_machines{
    .name = "members_match_machines",
    .claim = "Each etcd member was removed before its machine, and no member, learner or Node of a replaced machine was left",
    .when = "control-plane machines were created or deleted",
    .details = "Reads `control_plane` and `machine_requests`.",
    .requestable = true,
    .judge = on_timeline<judge_members_match>};

}  // namespace skidpad::suites::control_plane_healing
