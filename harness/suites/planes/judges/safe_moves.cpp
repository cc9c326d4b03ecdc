// A move changes one machine or member at a time, only while the rest is healthy, and takes away nothing that is still in use.
#include "harness/history/control_plane_events.hpp"
#include "harness/suites/planes/judges.hpp"

namespace skidpad::suites::planes {
namespace {

using namespace std::chrono_literals;

std::string machine_at(const PlanesLook& look, const std::string& address) {
  const auto found = std::ranges::find_if(look.machines, [&address](const auto& machine) { return machine.second.address == address; });
  return found == look.machines.end() ? address : found->first;
}

/// 2 for worker-2 and for worker-2-r1.
int slot_number(const std::string& machine) {
  return std::atoi(machine.substr(std::min(machine.find_first_of("0123456789"), machine.size()), 9).c_str());
}

class MoveAudit {
 public:
  MoveAudit(const Observed& run, Findings& found)
      : run_(run), found_(found), has_healer_(run.last<history::ControlPlaneLimits>() != nullptr) {}

  std::size_t changes = 0;
  std::string unseen;  ///< what happened unseen between two observations

  void follow(const DesiredTopology& desired) {
    if (desired.phase == "Settled") desired_states_.clear();
    const DesiredTopology* const before = desired_states_.empty() ? nullptr : desired_states_.back();
    if (before != nullptr && before->paused && desired.paused && before->step.empty() && !desired.step.empty()) {
      found_.at({"paused", desired.slot}, desired.time, "a step for " + desired.slot + " began while the move was paused");
    }
    desired_states_.push_back(&desired);
    // Other judges make allowances whenever the status shows a move, so only a new spec may begin one.
    const auto has_same_spec = [&desired](const DesiredTopology* one) {
      return one->generation == desired.generation && !one->phase.empty();
    };
    if (!desired.step.empty() && desired_states_.front()->phase == "Settled" && std::ranges::all_of(desired_states_, has_same_spec)) {
      found_.at({"unasked", desired.slot}, desired.time, "a step for " + desired.slot + " began although the spec had not changed");
    }
  }

  void follow(const Level& etcd) {
    std::erase_if(member_down_since_, [&etcd](const auto& down) { return !etcd.unhealthy.contains(down.first); });
    for (const auto& [name, why] : etcd.unhealthy) member_down_since_.try_emplace(name, etcd.time);
  }

  void follow(const PlanesLook& look) {
    std::erase_if(down_since_,
                  [&look](const auto& down) { return !look.machines.contains(down.first) || look.machines.at(down.first).healthy; });
    for (const auto& [name, machine] : look.machines) {
      if (machine.healthy) served_.insert(name);
      else down_since_.try_emplace(name, look.time);
    }
    if (last_ != nullptr) compare_machines(*last_, look);
    if (std::exchange(last_, &look) == last_list_) listed_until_ = look.time - look.gap;
    if (look.members.empty()) return;
    if (last_list_ != nullptr) compare_members(*last_list_, look, {listed_until_, look.time});
    last_list_ = &look;
  }

 private:
  /// The mover checks the cluster right before each change, and may wait 5 s for an answer.
  void note_change(const std::string& name, Interval time, const std::string& what) {
    ++changes;
    for (const auto* const troubles : {&down_since_, &member_down_since_}) {
      for (const auto& [other, since] : *troubles) {
        if (other != name && since + 5s + heard_late_max <= time.begin) {
          return found_.within({"not_green", name}, time, what + " while " + other + " was unhealthy");
        }
      }
    }
    const bool was_settled =
        !desired_states_.empty() && desired_states_.back()->phase == "Settled" && desired_states_.back()->time < time.begin;
    const auto is_heard_late = [&time](const DesiredTopology* desired) {
      return desired->time >= time.end && desired->time <= time.end + heard_late_max;
    };
    if (was_settled && std::ranges::none_of(run_.all<DesiredTopology>(), is_heard_late)) {
      found_.within({"unasked", name}, time, what + " although no move was asked for");
    }
  }

  void compare_machines(const PlanesLook& before, const PlanesLook& now) {
    const Interval time{now.time - now.gap, now.time};
    for (const auto& [name, machine] : now.machines) {
      const auto old = before.machines.find(name);
      if (old == before.machines.end()) {
        if (machine.added) note_change(name, time, name + " was created");
      } else if (machine.leaving && !old->second.leaving) {
        if (served_.contains(name)) judge_retirement(name, now, time);
      } else if (machine.standby && !old->second.standby) {
        note_change(name, time, "the API server of " + name + " was taken out of service");
        const auto serves = [](const auto& other) { return other.second.role == "control-plane" && !other.second.standby; };
        if (std::ranges::none_of(now.machines, serves)) {
          found_.within({"only_server", name}, time, "the only API server, on " + name + ", was taken out of service");
        }
      }
    }
  }

  void judge_retirement(const std::string& name, const PlanesLook& now, Interval time) {
    const PlanesLook::Machine& machine = now.machines.at(name);
    if (machine.healthy) note_change(name, time, name + " was retired");
    if (machine.healthy && machine.pods > 0) {
      found_.within({"not_drained", name}, time,
                    name + " was retired while it had " + counted(static_cast<std::size_t>(machine.pods), "pod"));
    }
    if (now.members.contains(machine.address)) {
      found_.within({"machine_first", name}, time, name + " was retired while etcd listed its member");
    }
    std::int64_t left = 0;
    for (const auto& [other, peer] : now.machines) {
      if (peer.role != machine.role || other == name) continue;
      ++left;
      if (slot_number(other) > slot_number(name)) {
        found_.within({"older_first", name}, time, name + " was retired before the newer " + other);
      }
    }
    const auto is_enough = [&](const DesiredTopology* desired) {
      if (machine.role == "worker") return desired->workers ? left >= *desired->workers : machine.added;
      return left >= (machine.role == "etcd" ? desired->etcd - (desired->type == "separated-planes" ? 0 : desired->control_plane)
                                             : desired->control_plane);
    };
    if (machine.healthy && std::ranges::none_of(desired_states_, is_enough)) {
      found_.within({"too_few", name}, time, name + " was retired although the topology needed it");
    }
  }

  /// Outside a move, faults may rebuild etcd; and what the control-plane healer does is judged by its own guarantees.
  bool is_of_move(std::string_view step, const std::string& name, Interval time) const {
    return was_step_of_move(run_, step, name, time) ||
           (!has_healer_ && !desired_states_.empty() && desired_states_.back()->phase != "Settled");
  }

  void compare_members(const PlanesLook& before, const PlanesLook& now, Interval time) {
    const bool is_close = time.length() < run_.timers.healer_poll_interval;
    std::size_t changed = 0;
    for (const auto& [address, state] : now.members) {
      const std::string name = machine_at(now, address), was = before.members.contains(address) ? before.members.at(address) : "";
      if (was == state || !is_of_move("AddingMember", name, time)) continue;
      ++changed;
      note_change(name, time, "the member of " + name + (was.empty() ? " was added" : " was promoted"));
      if (!was.empty() || state == "learner") continue;
      if (is_close || state == "unstarted_voter") {
        found_.within({"no_learner", name}, time, "the member of " + name + " got a vote without having been a learner");
      } else {
        unseen = "the member of " + name + " joined";
      }
    }
    for (const auto& [address, state] : before.members) {
      const std::string name = machine_at(before, address);
      if (now.members.contains(address) || state == "learner" || !is_of_move("RemovingMember", name, time)) continue;
      ++changed;
      judge_removal(name, address, now, time);
      if (before.leader != address) continue;
      if (is_close) found_.within({"still_leader", name}, time, "the member of " + name + " was removed while it led etcd");
      else unseen = "the leader on " + name + " was removed";
    }
    if (changed > 1 && is_close) found_.within({"several", "etcd"}, time, counted(changed, "member") + " changed at once");
    else if (changed > 1) unseen = counted(changed, "member") + " changed";
  }

  void judge_removal(const std::string& name, const std::string& address, const PlanesLook& now, Interval time) {
    note_change(name, time, "the member of " + name + " was removed");
    for (const auto& [server, machine] : now.machines) {
      if (std::ranges::count(machine.etcd_servers, address) > 0) {
        found_.within({"still_used", name}, time, "the member of " + name + " was removed while the API server of " + server + " used it");
      }
    }
    const auto is_enough = [&now](const DesiredTopology* desired) { return std::ssize(now.members) >= desired->etcd; };
    if (std::ranges::none_of(desired_states_, is_enough)) {
      found_.within({"too_few", name}, time, "removing the member of " + name + " left fewer than the topology asked for");
    }
  }

  const Observed& run_;
  Findings& found_;
  const bool has_healer_;
  std::vector<const DesiredTopology*> desired_states_;  ///< since the last one that was Settled
  const PlanesLook *last_ = nullptr, *last_list_ = nullptr;
  Duration listed_until_{};
  std::map<std::string, Duration> down_since_, member_down_since_;
  std::set<std::string> served_;  ///< machines that have been healthy
};

Findings judge_moves(const Observed& run) {
  Findings found;
  if (run.last<DesiredTopology>() == nullptr) return found.left_out();
  if (std::ranges::all_of(run.all<PlanesLook>(), [](const PlanesLook* look) { return look->members.empty(); })) {
    return found.cannot_tell("etcd's members were never listed");
  }
  MoveAudit audit(run, found);
  for (const Seen& event : run.events) {
    if (const auto* const desired = event.as<DesiredTopology>()) audit.follow(*desired);
    if (const Level* const etcd = event.level("etcd")) audit.follow(*etcd);
    if (const auto* const look = event.as<PlanesLook>()) audit.follow(*look);
  }
  if (!audit.unseen.empty()) return found.cannot_tell(audit.unseen + " between two looks");
  return found.held_if(run.has_ended, counted(audit.changes, "change") + " of machines and members, each while the rest was healthy");
}

}  // namespace

const GuaranteeType guarantee::planes_moved_safely{
    .name = "planes_moved_safely",
    .claim = "A move changed one machine or etcd member at a time, and only while all others were healthy",
    .when = "the plane mover runs",
    .details =
        "Reads `planes`, `cluster_topology` and `level`. A member joins as a learner, and leaves only when it does not lead and no API "
        "server uses it. The only API server stays in service. "
        "Machines leave drained, without a member, newest first, and only if the topology has enough without them. No step begins while "
        "the move is paused, or after it has settled.",
    .requestable = true,
    .judge = judge_moves};

}  // namespace skidpad::suites::planes
