/// @file recovery_decision.hpp
/// Decides what to do about a lost quorum: whether to wait or to rebuild the cluster, from which data, and then each step of the recovery.
/// Pure.
/// Promise (E12, E13, E14, E16): a silent member does not count as dead. A cluster is rebuilt only when too many members are known to be
/// gone for good, all others answer, the grace period is over and the administrator agrees. No process of the old cluster is left when the
/// new one accepts a write.
///
/// If the first member's host or disk is lost during a recovery, a restore starts over on another host, from the named backup or else the
/// newest. A recovery from a survivor is given up, and the next one starts from a backup.
/// A learner whose promotion had begun counts as a voter, unless its own status or metrics deny that. If only a true learner has data, the
/// operator restores a backup or gives up. A member syncs its promotion only with the next log entry, so the operator adds one; after a
/// power cut between the two it is a learner again.
/// Limit: a recovery waits for a backup that this operator is uploading, but cannot know of one that an earlier leader began.
#pragma once

#include "controllers/etcd_operator/observation.hpp"

namespace skidpad::controllers::etcd_operator {

/// Call once every member that can come back has a pod.
Action decide_without_leader(const Policy& policy, const ObservedCluster& observation);

/// What comes next in a recovery that has begun.
struct RecoveryStep {
  enum class Verb {
    wait,
    note_revision,     ///< the highest that clients may have seen; the cluster resumes above it
    stop_members,      ///< their pods are deleted
    forget_members,    ///< all have terminated; only the survivor is kept
    forget_survivor,   ///< the survivor `member` has lost its host or its data too
    give_up,           ///< no survivor is left; decide again from the start
    choose_host,       ///< `host` gets a new first member, made from the backup
    begin_cluster,     ///< with `member` alone, from its own data or the backup
    delete_pod,        ///< of `member`: it has failed, or still has the flags of the recovery
    take_identity,     ///< `member` serves, as a new cluster
    raise_revision,
    start_normally,    ///< `member`, without the flags of the recovery
    finish,
    fail,              ///< the survivor's record is lost
  };
  RecoveryStep() {}
  explicit RecoveryStep(Verb verb, std::string member = "") : verb(verb), member(std::move(member)) {}
  Verb verb = Verb::wait;
  std::string member;
  ObservedHost host;
};
/// @param seen  with a recovery in its status
RecoveryStep next_recovery_step(const Observation& seen);
/// Whether the pod's process may be running and has not been asked to terminate yet. A pod without a host is deleted at once.
bool is_to_be_stopped(const ObservedPod& pod);

}  // namespace skidpad::controllers::etcd_operator
