#include "controllers/etcd_operator/recovery_decision.hpp"
#include "harness/client/message_codes.hpp"

#include <algorithm>

namespace skidpad::controllers::etcd_operator {

using Verb = Action::Verb;

std::string_view to_text(Verb verb) {
  switch (verb) {
    case Verb::nothing: return "nothing";
    case Verb::wait: return "wait";
    case Verb::create_seed: return "create_seed";
    case Verb::start_pod: return "start_pod";
    case Verb::delete_pod: return "delete_pod";
    case Verb::add_member: return "add_member";
    case Verb::promote: return "promote";
    case Verb::remove_member: return "remove_member";
    case Verb::move_leader: return "move_leader";
    case Verb::defragment: return "defragment";
    case Verb::disarm_alarm: return "disarm_alarm";
    case Verb::recover_from_member: return "recover_from_member";
    case Verb::recover_from_backup: return "recover_from_backup";
    case Verb::fail_no_backup: return "fail_no_backup";
  }
  return "?";
}

namespace {

bool is_voter(const ObservedMember& member, bool leader_known) { return leader_known ? member.listed && !member.learner : member.recorded && !member.learner; }

/// Best first where members are chosen to go: crowded zone, newest, leader last (E5).
const ObservedMember* victim_of(const ObservedCluster& observation) {
  const auto crowd = [&](const std::string& zone) {
    return std::count_if(observation.members.begin(), observation.members.end(), [&](const ObservedMember& other) { return other.listed && other.zone == zone; });
  };
  const ObservedMember* victim = nullptr;
  std::ptrdiff_t victim_crowd = 0;
  for (const ObservedMember& member : observation.members) {
    if (!member.listed || member.leader) continue;
    const std::ptrdiff_t members_there = crowd(member.zone);
    if (victim != nullptr && members_there < victim_crowd) continue;
    victim = &member;  // a later one of an equal crowd is newer
    victim_crowd = members_there;
  }
  return victim;
}

class Judge {
 public:
  Judge(const ClusterSpec& spec, const Policy& policy, const ObservedCluster& observation) : spec_(spec), policy_(policy), observation_(observation) {}

  Action decide() const {
    if (spec_.paused) return Action::wait("E20", "paused");
    if (!observation_.created) return create();
    if (!observation_.leader_known) {
      // Only pods may come back (E12, E15, E22).
      const Choice restarted = restart();
      return restarted ? *restarted : decide_without_leader(policy_, observation_);
    }
    for (const auto step : {&Judge::disarm, &Judge::tidy, &Judge::restart, &Judge::drop_failed_joiner, &Judge::change_what_is_down, &Judge::drop_corrupt, &Judge::drop_dead, &Judge::hold_for_unhealthy, &Judge::hold_for_election,
                            &Judge::join, &Judge::resize, &Judge::upgrade, &Judge::defragment}) {
      if (auto action = (this->*step)()) return *action;
    }
    return Action();
  }

 private:
  using Choice = std::optional<Action>;

  Action create() const {
    for (const ObservedMember& member : observation_.members) {
      if (!member.recorded) continue;
      if (member.pod == PodState::none && member.host_exists) return Action(Verb::start_pod, member.name, "E2", "the first member has no pod yet");
      // Nothing was ever acknowledged, so a first member that cannot come up is simply replaced.
      if (member.gone()) return Action(Verb::remove_member, member.name, "E2", "the first member's host is gone before the cluster began");
      return Action::wait("E1", "waiting for the first member " + member.name);
    }
    if (observation_.hosts.empty()) return Action::wait("E3", "no node can carry a member");
    Action action(Verb::create_seed, "", "E1", "the cluster has no member yet");
    action.host = observation_.hosts.front();
    return action;
  }

  /// Before all else, for nobody can write meanwhile (E19).
  Choice disarm() const {
    if (observation_.stale_alarm) return Action(Verb::disarm_alarm, "", "E19", "the member with other data is gone");
    return std::nullopt;
  }

  /// Pods of nobody: left by a removal that was cut short, or made by somebody else (E10).
  Choice tidy() const {
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed && member.pod != PodState::none && member.pod != PodState::terminating)
        return Action(Verb::delete_pod, member.name, "E10", "it is " + client::message_code::not_a_member().text);
    }
    return std::nullopt;
  }

  /// A member whose data may still be there gets its pod back (E7).
  Choice restart() const {
    for (const ObservedMember& member : observation_.members) {
      const bool ours = observation_.leader_known ? member.listed && member.recorded : member.recorded;
      if (!ours || member.gone()) continue;
      if (member.pod == PodState::none) return Action(Verb::start_pod, member.name, "E7", "it has no pod");
      if (member.pod == PodState::failed) return Action(Verb::delete_pod, member.name, "E7", "its pod has failed");
    }
    return std::nullopt;
  }

  /// An unstarted member or learner has no vote yet: removing it can break nothing (E10).
  Choice drop_failed_joiner() const {
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed || !member.learner) continue;
      if (member.gone()) return Action(Verb::remove_member, member.name, "E10", "the joining member's host or data is gone");
      if (!member.started && member.unstarted_for && *member.unstarted_for >= policy_.unstarted_max)
        return Action(Verb::remove_member, member.name, "E10", "it did not start within " + runtime::format_go_duration(policy_.unstarted_max));
      // etcd may wait for a request of its own, which takes it 5 s and two elections, before a member that got a snapshot serves.
      if (member.started && !member.healthy && member.unhealthy_for && *member.unhealthy_for >= std::max(policy_.unhealthy_after, policy_.unstarted_max))
        return Action(Verb::remove_member, member.name, "E6", "the joining member is unhealthy");
    }
    return std::nullopt;
  }

  bool removal_keeps_quorum(const ObservedMember& member) const {
    const std::size_t voters = voter_count(observation_), healthy = healthy_voter_count(observation_);
    if (voters <= 1 || healthy < quorum_of(voters)) return false;
    return healthy - (member.healthy ? 1 : 0) >= quorum_of(voters - 1);
  }

  /// The majority's data is right; without a majority nobody can say whose is (E19).
  Choice drop_corrupt() const {
    std::size_t corrupt = 0;
    const ObservedMember* victim = nullptr;
    const ObservedMember* sound = nullptr;
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed || member.learner) continue;
      if (!member.corrupt && member.healthy) sound = &member;
      if (!member.corrupt) continue;
      ++corrupt;
      victim = &member;
    }
    if (victim == nullptr) return std::nullopt;
    if (voter_count(observation_) - corrupt < quorum_of(voter_count(observation_))) return Action::wait("E19", "members' data differs, and no majority agrees: compare and restore by hand");
    if (!removal_keeps_quorum(*victim)) return Action::wait("E8", victim->name + " has other data than the majority; its removal would leave no quorum of healthy voters");
    if (!victim->leader) return Action(Verb::remove_member, victim->name, "E19", "its data differs from the majority's");
    Action action(Verb::move_leader, victim->name, "E19", "its data differs from the majority's");
    action.other = sound->name;
    return action;
  }

  Choice drop_dead() const {
    const ObservedMember* dead = nullptr;
    // Where one is too many anyway, the unhealthy one goes first, and soon (E5).
    const Duration patience = voter_count(observation_) > spec_.size ? policy_.unhealthy_after / 4 : policy_.unhealthy_after;
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed || member.learner) continue;
      if (member.healthy) continue;
      const bool long_enough = member.unhealthy_for && *member.unhealthy_for >= patience;
      if (!member.gone() && !long_enough) continue;
      if (dead == nullptr || (member.gone() && !dead->gone())) dead = &member;
    }
    if (dead == nullptr) return std::nullopt;
    if (!removal_keeps_quorum(*dead)) return Action::wait("E8", dead->name + " is dead; its removal would leave no quorum of healthy voters");
    return Action(Verb::remove_member, dead->name, "E6", dead->gone() ? "its data is gone" : "it is unhealthy for too long");
  }

  Choice hold_for_unhealthy() const {
    for (const ObservedMember& member : observation_.members) {
      if (member.listed && !member.learner && !member.healthy) return Action::wait("E4", member.name + " is unhealthy; nothing is added meanwhile");
    }
    return std::nullopt;
  }

  /// Members that were asked during an election name no leader, and any of them may have become it (E5, E24, U15).
  Choice hold_for_election() const {
    if (std::any_of(observation_.members.begin(), observation_.members.end(), [](const ObservedMember& member) { return member.leader; })) return std::nullopt;
    return Action::wait("E22", "the lead has just changed hands");
  }

  Choice join() const {
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed || !member.learner) continue;
      if (member.started && member.healthy) return Action(Verb::promote, member.name, "E4", "it is caught up");
      Action patience = Action::wait("E4", "waiting for " + member.name + " to catch up");
      // A host that does not bring its member up must not hold an upgrade back.
      const bool stuck = !member.started && member.unstarted_for && *member.unstarted_for >= policy_.unstarted_max / 2;
      return stuck ? upgrade_or(std::move(patience)) : patience;
    }
    return std::nullopt;
  }

  Choice resize() const {
    const std::size_t voters = voter_count(observation_);
    if (voters < spec_.size) {
      if (observation_.hosts.empty()) return upgrade_or(Action::wait("E3", "no further node can carry a member"));
      if (observation_.member_refused) return Action::wait("E4", too_young);
      Action action(Verb::add_member, "", "E4", std::to_string(voters) + " of " + std::to_string(spec_.size) + " voters");
      action.host = observation_.hosts.front();
      return action;
    }
    if (voters > spec_.size) {
      const ObservedMember* victim = victim_of(observation_);
      if (victim == nullptr || !removal_keeps_quorum(*victim)) return Action::wait("E8", "no member can be spared now");
      return Action(Verb::remove_member, victim->name, "E5", std::to_string(voters) + " voters where " + std::to_string(spec_.size) + " are wanted");
    }
    return std::nullopt;
  }

  /// One thing that cannot go on does not block another (E9).
  Action upgrade_or(Action otherwise) const {
    const Choice upgraded = upgrade();
    return upgraded && upgraded->verb != Verb::wait ? *upgraded : otherwise;
  }

  /// An upgrade that has not reached every member can be taken back: etcd keeps to the oldest member's format until then.
  std::string why_not(const EtcdVersion& from, const EtcdVersion& to) const {
    const bool begun = std::any_of(observation_.members.begin(), observation_.members.end(), [&](const ObservedMember& member) { return member.listed && member.version == spec_.version; });
    if (begun && to < from && to.major == from.major && from.minor - to.minor <= 1) return "";
    return why_no_upgrade(from, to);
  }

  /// A member that has been down for a while takes nothing from the quorum while its version is changed: so a bad release is taken
  /// back (U15).
  Choice change_what_is_down() const {
    const auto to = EtcdVersion::parse(spec_.version);
    if (healthy_voter_count(observation_) < quorum_of(voter_count(observation_))) return std::nullopt;
    for (const ObservedMember& member : observation_.members) {
      const auto from = EtcdVersion::parse(member.version);
      const bool runs = member.pod == PodState::running || member.pod == PodState::pending;
      const bool down = !member.healthy && member.unhealthy_for && *member.unhealthy_for >= policy_.unhealthy_after / 4;
      if (!member.listed || !down || member.gone() || !runs || !from || !to || *from <= *to || !why_not(*from, *to).empty()) continue;
      return Action(Verb::delete_pod, member.name, "U15", "it is down, and back from " + member.version + " to " + spec_.version);
    }
    return std::nullopt;
  }

  /// One at a time, all healthy, leader last after its leadership moved (U15).
  Choice upgrade() const {
    const auto to = EtcdVersion::parse(spec_.version);
    const ObservedMember* leader = nullptr;
    const ObservedMember* current = nullptr;
    const ObservedMember* next = nullptr;
    for (const ObservedMember& member : observation_.members) {
      if (!member.listed || member.learner) continue;
      if (member.version == spec_.version) {
        current = &member;
        continue;
      }
      const auto from = EtcdVersion::parse(member.version);
      if (!from || !to) continue;
      if (const std::string why = why_not(*from, *to); !why.empty()) return Action::wait("U15", why);
      if (healthy_voter_count(observation_) - 1 < quorum_of(voter_count(observation_))) return Action::wait("U15", "with one member less there is no quorum; the version stays");
      if (member.leader) leader = &member;
      else if (next == nullptr) next = &member;
    }
    if ((leader != nullptr || next != nullptr) && current == nullptr && observation_.backup_awaited) return Action::wait("U15", "waiting for a backup before the upgrade");
    if (next != nullptr) return Action(Verb::delete_pod, next->name, "U15", "from " + next->version + " to " + spec_.version);
    if (leader == nullptr) return std::nullopt;
    if (current == nullptr) return Action::wait("U15", "nobody to take the leadership over");
    Action action(Verb::move_leader, leader->name, "U15", "the leader is upgraded last");
    action.other = current->name;
    return action;
  }

  bool is_fragmented(const ObservedMember& member) const {
    return member.file_bytes >= policy_.defragment_bytes_min && (member.file_bytes - member.used_bytes) * 100 >= policy_.defragment_percent * member.file_bytes;
  }

  /// Reached only when all is well; the member answers nobody meanwhile, so a sole one is left alone (E24, E8).
  Choice defragment() const {
    const Duration pause = policy_.defragment_pause * (observation_.defragment_failures < defragment_failures_max ? 1 : 100);
    if (observation_.defragmented_for && *observation_.defragmented_for < pause) return std::nullopt;
    const ObservedMember* chosen = nullptr;
    for (const ObservedMember& member : observation_.members) {
      if (member.listed && is_fragmented(member) && (chosen == nullptr || chosen->leader)) chosen = &member;
    }
    if (chosen == nullptr || healthy_voter_count(observation_) - 1 < quorum_of(voter_count(observation_))) return std::nullopt;
    return Action(Verb::defragment, chosen->name, "E24", std::to_string(100 - 100 * chosen->used_bytes / chosen->file_bytes) + " % of its database is free");
  }

  const ClusterSpec& spec_;
  const Policy& policy_;
  const ObservedCluster& observation_;
};

}  // namespace

std::size_t voter_count(const ObservedCluster& observation) {
  return static_cast<std::size_t>(std::count_if(observation.members.begin(), observation.members.end(), [&](const ObservedMember& member) { return is_voter(member, observation.leader_known); }));
}

std::size_t healthy_voter_count(const ObservedCluster& observation) {
  return static_cast<std::size_t>(std::count_if(observation.members.begin(), observation.members.end(), [&](const ObservedMember& member) { return is_voter(member, observation.leader_known) && member.healthy; }));
}

std::string version_of_new_pod(const ClusterSpec& spec, const ObservedCluster& observation, const std::string& current) {
  const bool has_begun = std::any_of(observation.members.begin(), observation.members.end(), [&](const ObservedMember& member) { return member.recorded && member.version == spec.version; });
  const auto running = EtcdVersion::parse(current), wanted = EtcdVersion::parse(spec.version);
  // Without a quorum the newer release may never have served, and its owner must be able to take it back.
  const bool has_to_wait = !has_begun && running && wanted && (*running < *wanted || observation.leader_known) && (observation.backup_awaited || !why_no_upgrade(*running, *wanted).empty());
  return has_to_wait ? current : spec.version;
}

Action decide(const ClusterSpec& spec, const Policy& policy, const ObservedCluster& observation) { return Judge(spec, policy, observation).decide(); }

}  // namespace skidpad::controllers::etcd_operator
