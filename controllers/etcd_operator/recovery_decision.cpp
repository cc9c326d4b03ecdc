#include "controllers/etcd_operator/recovery_decision.hpp"

#include <algorithm>

namespace skidpad::controllers::etcd_operator {

using Step = RecoveryStep::Verb;

Action decide_without_leader(const Policy& policy, const ObservedCluster& observation) {
  std::size_t voters = 0, gone = 0;
  const ObservedMember* best = nullptr;
  const ObservedMember* silent = nullptr;
  for (const ObservedMember& member : observation.members) {
    if (!member.recorded || member.learner) continue;
    ++voters;
    if (member.gone()) {
      ++gone;
      continue;
    }
    if (!member.answers) silent = &member;
    // A member with a higher index has everything that one with a lower index has committed. The term means nothing here: an isolated
    // member keeps raising it.
    if (member.answers && (best == nullptr || member.index > best->index)) best = &member;
  }
  if (!observation.quorum_lost_for) return Action::wait("E22", "no leader is known");
  if (voters > 0 && voters - gone >= quorum_of(voters)) {
    return Action::wait("E12", "quorum is lost, and enough members may come back with their data");
  }
  if (*observation.quorum_lost_for < policy.recovery_grace) {
    return Action::wait("E13",
                        "quorum is lost for good; grace until " + runtime::format_go_duration(policy.recovery_grace) + " after the loss");
  }
  if (silent != nullptr) {
    return Action::wait("E14", silent->name + " does not answer and is not known to be gone: it may hold the newest data");
  }
  if (best == nullptr && !observation.backup_known) {
    return Action(Action::Verb::fail_no_backup, "", "E16", "every member's data is gone and there is no verified backup");
  }
  if (!observation.recovery_approved) return Action::wait("E13", "recovery needs approval");
  if (best != nullptr) {
    return Action(Action::Verb::recover_from_member, best->name, "E13", best->name + " holds the newest data that is left");
  }
  return Action(Action::Verb::recover_from_backup, "", "E16", "every member's data is gone");
}

namespace {

bool serves(const Observation& seen, const std::string& member) {
  const MemberAnswer* const answer = seen.answer(member);
  return answer != nullptr && answer->linearizable;
}

/// Every process of the old cluster is gone before a new one may accept a write (E14).
RecoveryStep end_old_cluster(const Observation& seen) {
  if (seen.pods.empty()) return RecoveryStep(Step::forget_members);
  const bool any = std::any_of(seen.pods.begin(), seen.pods.end(), [](const auto& pod) { return is_to_be_stopped(pod.second); });
  return RecoveryStep(any ? Step::stop_members : Step::wait);
}

RecoveryStep begin_alone(const Observation& seen) {
  const Recovery& recovery = *seen.status.recovery;
  const std::string& name = recovery.member;
  const ObservedMember* const member = seen.record(name) == nullptr ? nullptr : seen.member(name);
  if (member != nullptr && member->gone()) return RecoveryStep(Step::forget_survivor, name);
  if (member == nullptr) {
    if (!recovery.from_backup) return RecoveryStep(Step::give_up);
    if (seen.observation.hosts.empty()) return RecoveryStep(Step::wait);
    RecoveryStep step(Step::choose_host);
    step.host = seen.observation.hosts.front();
    return step;
  }
  if (member->pod == PodState::none) return RecoveryStep(Step::begin_cluster, name);
  if (member->pod == PodState::failed) return RecoveryStep(Step::delete_pod, name);
  return RecoveryStep(serves(seen, name) ? Step::take_identity : Step::wait, name);
}

/// The flags of the recovery must not be there when the process is started again.
RecoveryStep start_again(const Observation& seen) {
  const std::string& name = seen.status.recovery->member;
  if (seen.member(name)->gone()) return RecoveryStep(Step::forget_survivor, name);
  const auto pod = seen.pods.find(name);
  if (pod == seen.pods.end()) return RecoveryStep(Step::start_normally, name);
  if (pod->second.state == PodState::terminating) return RecoveryStep(Step::wait, name);
  // On a wiped disk the backup is restored again, without the raised revision. So check the member's revision before opening it to clients.
  const Recovery& recovery = *seen.status.recovery;
  if (recovery.from_backup && pod->second.state != PodState::failed) {
    if (!serves(seen, name)) return RecoveryStep(Step::wait, name);
    if (seen.answer(name)->status.header.revision < runtime::integer_at(recovery.source, {"raiseTo"})) {
      return RecoveryStep(Step::forget_survivor, name);
    }
  }
  if (pod->second.start != "normal" || pod->second.state == PodState::failed) return RecoveryStep(Step::delete_pod, name);
  return RecoveryStep(serves(seen, name) ? Step::finish : Step::wait, name);
}

}  // namespace

bool is_to_be_stopped(const ObservedPod& pod) { return pod.state != PodState::terminating || !pod.host_exists; }

RecoveryStep next_recovery_step(const Observation& seen) {
  const Recovery& recovery = *seen.status.recovery;
  const bool known = seen.record(recovery.member) != nullptr;
  switch (recovery.phase) {
    case Recovery::Phase::started: return RecoveryStep(Step::note_revision);
    case Recovery::Phase::shutdown: return end_old_cluster(seen);
    case Recovery::Phase::restore: return begin_alone(seen);
    case Recovery::Phase::bump: return known ? RecoveryStep(Step::raise_revision, recovery.member) : RecoveryStep(Step::fail);
    case Recovery::Phase::restart: return known ? start_again(seen) : RecoveryStep(Step::fail);
  }
  return RecoveryStep();
}

}  // namespace skidpad::controllers::etcd_operator
