/// @file decision.hpp
/// What to do next with one cluster: pure, from what is seen and remembered. Here is its normal life; a lost quorum is recovery_decision.hpp's.
/// Promise (behaviours E4, E5, E8, E9, E13, E14, E18, E19, E22, E24): at most one membership step; none without a leader or with a quorum that the
/// step would break; a dead member is removed before another is added; voters grow only through learners and never while one is
/// unhealthy; a cluster is begun again only when too many members are known to be gone for good, after a grace, with approval.
///
/// Steps in order of priority: nothing while paused; disarm the alarm of a removed member, delete stray pods and create missing ones; remove
/// members that failed to join; roll back a member that is down with a newer version; remove members whose data differs, then dead voters; wait
/// while a voter is unhealthy or none leads; promote a learner; add a learner or remove a surplus member; upgrade; defragment. Waiting for a
/// host, or for a learner that does not start, does not block an upgrade. While an upgrade is refused or awaits its backup, a replacement keeps
/// the old version.
/// A learner has --unstarted-max to start, and then the longer of that and repair.unhealthyAfter to serve: with etcd 3.4, one that received a
/// snapshot first waits 5 s and two elections for a response that the snapshot has made needless.
/// After a CORRUPT alarm, a member that has not heard of it is behind and is not compared; one that alone knows of it stays.
#pragma once

#include "controllers/etcd_operator/model.hpp"

namespace skidpad::controllers::etcd_operator {

enum class PodState { none, pending, running, failed, terminating };

/// One member: of the record, of etcd's member list, a pod, or all three.
struct ObservedMember {
  ObservedMember() {}
  std::string name;
  std::string host;
  std::string zone;
  bool recorded = false;
  bool listed = false;            ///< in etcd's member list
  MemberId id{};
  bool learner = false;
  bool started = false;           ///< etcd knows its name
  bool healthy = false;           ///< a linearizable read through it worked just now; of a learner a serializable one (E21)
  bool answers = false;           ///< it tells its own state, with or without quorum
  bool leader = false;
  bool corrupt = false;           ///< etcd raised the alarm that its data differs from the others'
  std::int64_t file_bytes = 0;    ///< of its database
  std::int64_t used_bytes = 0;    ///< what of that is in use
  std::uint64_t index = 0;        ///< of what it knows to be committed
  std::string version;            ///< that its pod runs
  PodState pod = PodState::none;
  bool host_exists = true;        ///< there is a Node object
  bool data_lost = false;         ///< for certain: the Node is gone, or its disk was looked at
  std::optional<Duration> unhealthy_for;
  std::optional<Duration> unstarted_for;  ///< since it was listed
  bool gone() const { return data_lost || !host_exists; }
};

/// A node that could carry one more member, best first.
struct ObservedHost {
  ObservedHost() {}
  std::string name;
  std::string address;
  std::string zone;
};

struct ObservedCluster {
  ObservedCluster() {}
  bool created = false;
  bool leader_known = false;      ///< some member answered a linearizable read just now
  std::vector<ObservedMember> members;  ///< in the order they were made
  std::vector<ObservedHost> hosts;
  bool member_refused = false;    ///< etcd just refused a further one, and still would
  std::optional<Duration> quorum_lost_for;
  bool recovery_approved = false;
  bool backup_known = false;      ///< a verified one
  bool backup_awaited = false;    ///< there is an EtcdBackup, and none was taken since the version was changed
  std::optional<MemberId> stale_alarm;  ///< CORRUPT, of a member that is no longer listed
  std::optional<Duration> defragmented_for;  ///< since the last attempt on any member
  int defragment_failures = 0;    ///< one after another
};

/// What decides beside the sight.
struct Policy {
  Duration unhealthy_after = std::chrono::seconds(40);
  Duration unstarted_max = std::chrono::seconds(50);
  Duration recovery_grace = std::chrono::minutes(10);
  std::int64_t defragment_percent = 45;            ///< of the file that is not in use
  std::int64_t defragment_bytes_min = 100'000'000;
  Duration defragment_pause = std::chrono::seconds(36);
};

struct Action {
  enum class Verb {
    nothing,
    wait,            ///< `reason` says for what
    create_seed,     ///< on `host`
    start_pod,       ///< of `member`
    delete_pod,
    add_member,      ///< on `host`, as a learner
    promote,
    remove_member,
    move_leader,     ///< away from `member`
    defragment,
    disarm_alarm,    ///< ObservedCluster::stale_alarm
    recover_from_member,
    recover_from_backup,
    fail_no_backup,
  };
  Action() {}
  Action(Verb verb, std::string member, std::string rule, std::string reason) : verb(verb), member(std::move(member)), rule(std::move(rule)), reason(std::move(reason)) {}
  static Action wait(std::string rule, std::string reason) { return Action(Verb::wait, "", std::move(rule), std::move(reason)); }
  Verb verb = Verb::nothing;
  std::string member;
  std::string other;   ///< move_leader: to whom
  ObservedHost host;
  std::string rule;    ///< the behaviour it follows, for events
  std::string reason;
};
std::string_view to_text(Action::Verb verb);

Action decide(const ClusterSpec& spec, const Policy& policy, const ObservedCluster& observation);

inline constexpr char too_young[] = "etcd takes no further member before every voter has been connected for 5 s";

/// From so many failures on the cluster is said to be degraded, and defragmentation is tried a hundred times more seldom (E24).
inline constexpr int defragment_failures_max = 3;

/// floor(voters / 2) + 1
constexpr std::size_t quorum_of(std::size_t voters) { return voters / 2 + 1; }
/// Members that etcd counts, or, where it cannot be asked, all that are remembered.
std::size_t voter_count(const ObservedCluster& observation);
std::size_t healthy_voter_count(const ObservedCluster& observation);

/// The wanted one, unless the upgrade to it is refused or still waits for its backup: a repair must not begin it (U15).
/// @param current  the lowest that members were last seen to run
std::string version_of_new_pod(const ClusterSpec& spec, const ObservedCluster& observation, const std::string& current);

}  // namespace skidpad::controllers::etcd_operator
