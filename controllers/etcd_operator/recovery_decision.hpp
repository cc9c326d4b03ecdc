/// @file recovery_decision.hpp
/// A quorum that is lost: whether to wait, to begin the cluster again and from what, and then each step on the way. Pure.
/// Promise (E12, E13, E14, E16): silence is no death; a cluster is begun again only when too many members are known to be gone for good,
/// all others answer, the grace is over and its owner agrees; no process of the old cluster is left when the new one accepts a write.
///
/// If the first member's host or disk is lost during a recovery, a restore starts over on another host, from the named backup or else the
/// newest. A recovery from a survivor is given up, and the next one starts from a backup.
/// A learner whose promotion had begun counts as a voter, unless its own status or metrics deny that. If only a true learner has data, the
/// operator restores a backup or gives up. A member syncs its promotion only with the next log entry, so the operator adds one; after a
/// power cut between the two it is a learner again. Limit: a recovery waits for a backup that this operator is uploading, but cannot know
/// of one that an earlier leader began.
#pragma once

#include "controllers/etcd_operator/observation.hpp"

namespace skidpad::controllers::etcd_operator {

/// Once every pod that can come back has one.
Action decide_without_leader(const Policy& policy, const ClusterSight& sight);

/// What comes next in a recovery that has begun.
struct RecoveryStep {
  enum class Verb {
    wait,
    note_revision,     ///< that clients may have seen: the cluster goes on above it
    stop_members,      ///< their pods are deleted
    forget_members,    ///< all have ended; who goes on is kept
    forget_survivor,   ///< `member` was to go on, and its host or its data is gone, too
    give_up,           ///< nobody is left to go on: all is judged anew
    choose_host,       ///< `host` carries a new first member, made from the backup
    begin_cluster,     ///< of `member` alone, from its own data or the backup
    delete_pod,        ///< of `member`: it has failed, or still has the flags of the recovery
    take_identity,     ///< `member` serves, as a new cluster
    raise_revision,
    start_normally,    ///< `member`, without the flags of the recovery
    finish,
    fail,              ///< nobody remembers who was to go on
  };
  RecoveryStep() {}
  explicit RecoveryStep(Verb verb, std::string member = "") : verb(verb), member(std::move(member)) {}
  Verb verb = Verb::wait;
  std::string member;
  HostSight host;
};
/// @param seen  with a recovery in its status
RecoveryStep next_recovery_step(const Observation& seen);
/// A process that runs or may run, of which nobody has asked yet that it end; one without a host ends at once.
bool is_to_be_stopped(const PodSight& pod);

}  // namespace skidpad::controllers::etcd_operator
