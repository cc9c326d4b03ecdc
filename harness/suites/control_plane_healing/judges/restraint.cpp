// Machines are replaced one at a time, only for a cause, and not too often.
#include "harness/suites/control_plane_healing/judges.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

/// When a new machine had joined, failed, or run out of time.
Duration attempt_end(const Timeline& it, const MachineChange& creation) {
  const Duration due = creation.after->time - creation.after->gap + it.limits.never_joined_after;
  for (const ControlPlaneLook* const look : it.looks) {
    if (look->time < creation.after->time) continue;
    const ControlPlaneLook::Machine machine = look->machine(creation.machine);
    const bool has_member =
        std::ranges::any_of(look->members, [&](const auto& member) { return member.second.machine == creation.machine; });
    const bool has_joined = has_member ? has_voter(*look, creation.machine) : machine.is_healthy();
    if (has_joined || (machine.state != "Running" && machine.state != "Provisioning")) return std::min(due, look->time - look->gap);
  }
  return due;
}

Findings judge_one_machine(const Timeline& it) {
  Findings found;
  for (const MachineChange& creation : it.creations) {
    const Interval joining{creation.after->time, attempt_end(it, creation)};
    for (const auto* const changes : {&it.creations, &it.deletions}) {
      for (const MachineChange& other : *changes) {
        if (other.machine == creation.machine || other.after->members.empty() || !joining.contains(other.after->time) ||
            (other.slot == creation.slot && other.after == creation.after)) {
          continue;
        }
        found.at({"overlap", other.machine}, other.after->time,
                 other.machine + " was " + (changes == &it.creations ? "created" : "deleted") + " while " + creation.machine +
                     " was still joining");
      }
    }
  }
  if (it.creations.empty()) return found.nothing_to_judge("no control-plane machine was created");
  return found.held_if(it.run.has_ended, counted(it.creations.size(), "machine") + " created, one at a time");
}

void require_cause(const Timeline& it, Findings& found, const std::string& name, Interval time) {
  using Machine = ControlPlaneLook::Machine;
  if (it.limits.paused || it.was_known(name, time.begin, [](const Machine& machine, bool) { return machine.wish == "leave_alone"; })) {
    return found.within({"held", name}, time, name + " was removed although the administrator had asked to leave it alone");
  }
  if (const auto creation = std::ranges::find(it.creations, name, &MachineChange::machine); creation != it.creations.end()) {
    const Duration age = time.end - creation->after->time + creation->after->gap;
    const bool was_joining = attempt_end(it, *creation) >= time.begin;
    if (was_joining && age + heard_late_max < it.limits.never_joined_after) {
      return found.within(
          {"join_cut_short", name}, time,
          name + " was given up after " + describe(age) + ", and had " + describe(it.limits.never_joined_after) + " to join");
    }
    if (was_joining || std::ranges::none_of(it.looks, [&](const ControlPlaneLook* look) { return look->machine(name).is_healthy(); })) {
      return;
    }
  }
  // The harness may observe the cause late, but an effect of the removal itself does not count as a cause.
  const Interval lately{time.begin - it.run.look, time.end};
  const auto is_recent = [&](Interval one) { return one.end >= lately.begin && one.begin < time.end; };
  if (touches_any(it.times(name, [](const Machine& machine, bool) { return machine.wish == "replace"; }), lately)) return;
  if (std::ranges::any_of(it.times(name, [](const Machine& machine, bool) { return machine.state.empty() || machine.node.empty(); }),
                          is_recent)) {
    return;
  }
  const auto unhealthy =
      it.times(name, [](const Machine& machine, bool is_member_down) { return is_member_down || !machine.is_healthy(); });
  // A crash loop has healthy moments that a controller may not see.
  const Interval period{time.end - it.limits.unhealthy_after - it.run.look, time.end};
  const Duration lasted = period.length() - total_of(without(period, unhealthy));
  if (std::ranges::none_of(unhealthy, is_recent)) {
    found.within({"healthy", name}, time, name + " was removed although it was healthy");
  } else if (lasted + it.run.look < it.limits.unhealthy_after) {
    found.within({"too_soon", name}, time, name + " was removed after it had been unhealthy for " + describe(lasted));
  }
}

Findings judge_patience(const Timeline& it) {
  Findings found;
  std::set<std::string> removed;
  for (const MemberRemoval& removal : it.removals) {
    if (!removal.machine.empty() && removed.insert(removal.machine).second) require_cause(it, found, removal.machine, removal.time);
  }
  for (const MachineChange& deletion : it.deletions) {
    // Skip machines that had a voter. One that has lost its member is useless, and members_match_machines judges one that keeps it.
    const bool had_voter = std::ranges::any_of(it.looks, [&](const ControlPlaneLook* look) { return has_voter(*look, deletion.machine); });
    if (removed.insert(deletion.machine).second && !had_voter) {
      require_cause(it, found, deletion.machine, {deletion.after->time - deletion.after->gap, deletion.after->time});
    }
  }
  for (const MachineChange& creation : it.creations) {
    if (it.limits.paused) {
      found.at({"held", creation.machine}, creation.after->time, creation.machine + " was created although the healer was paused");
    }
  }
  return found.held_if(it.run.has_ended,
                       counted(removed.size(), "machine") + " removed, none too early or against the administrator's wish");
}

Findings judge_retries(const Timeline& it) {
  Findings found;
  struct Row {
    std::int64_t retries = 0;
    Duration ended{};
  };
  std::map<std::string, Row> rows;
  std::int64_t most = 0;
  for (const MachineChange& creation : it.creations) {
    const Duration now = creation.after->time;
    const auto [entry, is_first] = rows.try_emplace(creation.slot);
    Row& row = entry->second;
    const Duration waited = now - std::exchange(row.ended, attempt_end(it, creation));
    row.retries = is_first || waited >= it.limits.min_healthy_period ? 0 : row.retries + 1;
    most = std::max(most, row.retries);
    if (row.retries > it.limits.max_retry) {
      found.at({"too_many", creation.slot}, now,
               creation.machine + " is retry " + std::to_string(row.retries) + ", and the limit is " + std::to_string(it.limits.max_retry));
    }
    if (row.retries > 0 && waited < it.limits.retry_period) {
      found.at({"too_soon", creation.slot}, now,
               creation.machine + " came " + describe(waited) + " after the last attempt, and the retry period is " +
                   describe(it.limits.retry_period));
    }
  }
  if (it.creations.empty()) return found.nothing_to_judge("no control-plane machine was created");
  return found.held_if(it.run.has_ended,
                       "at most " + std::to_string(most) + " of " + std::to_string(it.limits.max_retry) + " retries used, none too early");
}

}  // namespace

const GuaranteeType guarantee::control_plane_one_at_a_time{
    .name = "control_plane_one_at_a_time",
    .claim = "No control-plane machine was created or deleted while another was joining",
    .when = "control-plane machines were created",
    .details = "Reads `control_plane` and `machine_requests`. Times without an etcd leader are not judged.",
    .requestable = true,
    .judge = on_timeline<judge_one_machine>};

const GuaranteeType guarantee::control_plane_patient{
    .name = "control_plane_patient",
    .claim = "No control-plane machine was removed while it was healthy, had time left to recover or join, or was to be left alone",
    .when = "the control-plane healer runs",
    .details = "Reads `control_plane`, `level` and `machine_requests`. Removing a machine's etcd member or learner counts as removing it.",
    .requestable = true,
    .judge = on_timeline<judge_patience>};

const GuaranteeType guarantee::control_plane_retries_limited{
    .name = "control_plane_retries_limited",
    .claim = "Replacements of one control-plane machine kept to the retry period and the retry limit",
    .when = "control-plane machines were created",
    .details = "Counts the provider's machines in `control_plane`.",
    .requestable = true,
    .judge = on_timeline<judge_retries>};

}  // namespace skidpad::suites::control_plane_healing
