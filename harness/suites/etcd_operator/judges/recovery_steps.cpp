// How the operator rebuilds a cluster: only when it may, after the grace period, when the old members have terminated, and with their data
// kept aside. Clients never see the revision go back, and watchers are told to list again.
#include "harness/check/tolerances.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

Findings judge_grace(const Observed& run) {
  Findings found;
  std::optional<Duration> silent_since;
  bool is_recovering = false;
  std::size_t count = 0;
  for (const Seen& event : run.events) {
    if (const auto* const look = event.as<EtcdMembers>()) {
      silent_since = look->serves ? std::optional<Duration>() : silent_since.value_or(event.time);
    }
    const auto* const status = event.as<ClusterStatus>();
    Duration grace{};
    if (status == nullptr || std::exchange(is_recovering, status->is_recovering()) || !is_recovering ||
        !runtime::parse_go_duration(status->grace, grace)) {
      continue;
    }
    ++count;
    const Interval waited{silent_since.value_or(event.time), event.time};
    if (!status->may_recover) {
      found.at({"not_allowed", "etcd"}, event.time, "the cluster was rebuilt without the administrator's approval");
    } else if (waited.length() + heard_late_max < grace) {
      found.within({"too_soon", "etcd"}, waited,
                   "the cluster was rebuilt " + describe(waited.length()) + " after its loss, but the grace period is " + describe(grace));
    }
  }
  return count == 0 ? found.nothing_to_judge("no lost cluster was rebuilt")
                    : found.held(counted(count, "recovery") + " after the grace period");
}

Findings judge_old_cluster(const Observed& run) {
  Findings found;
  std::set<std::string> known, old;  ///< pods by UID: at the last observation, and at the last before the recovery
  bool is_recovering = false, has_looked = false, ever = false;
  bool is_said_to_have_ended = false;  ///< until then, a step from before the recovery may still create a pod
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterStatus>()) {
      if (!std::exchange(is_recovering, status->is_recovering())) old = known;
      has_looked = has_looked && is_recovering;
      ever = ever || is_recovering;
    }
    is_said_to_have_ended = is_recovering && (is_said_to_have_ended || is_recovery_step(event, "Restore"));
    const auto* const look = event.as<MemberPods>();
    if (look == nullptr) continue;
    std::string begun, ending;
    std::set<std::string> now;
    for (const MemberPods::Pod& pod : look->pods) {
      now.insert(pod.uid);
      if (pod.deleting || (is_said_to_have_ended && old.contains(pod.uid))) ending = pod.name;
      else if (!known.contains(pod.uid)) begun = pod.name;
    }
    // The first observation may be from before the recovery, unless the operator has reported that the old members are gone.
    if ((std::exchange(has_looked, is_recovering) || is_said_to_have_ended) && !begun.empty() && !ending.empty()) {
      found.at({"beside_old", begun}, event.time, begun + " was started, and " + ending + " had not stopped yet");
    }
    known = std::move(now);
  }
  return ever ? found.held("the old members had stopped first") : found.nothing_to_judge("no cluster was rebuilt");
}

Findings judge_old_data(const Observed& run) {
  Findings found;
  std::size_t kept = 0;
  for (const OldData* const look : run.all<OldData>()) {
    for (const OldData::Member& member : look->members) {
      kept += member.kept;
      if (!member.kept) {
        found.at({"gone", member.name, member.node}, look->time,
                 "the data that " + member.name + " had on " + member.node + " before recovery " + look->recovery + " is gone");
      }
    }
  }
  return kept > 0 ? found.held("the data of " + counted(kept, "member") + " from before is still there")
                  : found.nothing_to_judge("no cluster with data was rebuilt");
}

Findings judge_revisions(const Observed& run) {
  Findings found;
  LastingConditions untold(found, "no_relist", etcd_watch_failover);
  Duration relisted = -etcd_watch_failover, recovered = -etcd_watch_failover, fell_silent = Duration::max();
  bool is_untold = false, is_told_ahead = false;  ///< of a recovery that no status has reported yet
  for (const Seen& event : run.events) {
    if (event.as<history::EtcdRelist>() != nullptr) {
      relisted = event.time;
      is_told_ahead = !std::exchange(is_untold, false) && fell_silent < event.time && event.time - recovered > etcd_watch_failover;
      untold.set("watch", event.time, "");
    }
    if (const auto* const look = event.as<EtcdMembers>(); look != nullptr && !look->serves) fell_silent = event.time;
    if (const auto* const recovery = event.as<EtcdRecovery>(); recovery != nullptr && recovery->store.empty()) {
      // The status that reports a recovery may be written long after the cluster serves.
      is_untold = !std::exchange(is_told_ahead, false) && event.time - relisted > etcd_watch_failover && relisted < fell_silent;
      if (is_untold) untold.set("watch", event.time, "the cluster was rebuilt, and its watchers were not made to relist");
      recovered = event.time;
    }
    if (const auto* const back = event.as<history::EtcdRevisionBack>()) {
      found.at({"went_back", "etcd"}, event.time, "revision " + std::to_string(back->to) + " after " + std::to_string(back->from));
    }
  }
  untold.end(run.end);
  return std::ranges::any_of(run.all<EtcdMembers>(), &EtcdMembers::serves)
             ? found.held("no read returned a lower revision than an earlier one")
             : found.nothing_to_judge("no cluster of the etcd operator was watched");
}

}  // namespace

const GuaranteeType guarantee::recovery_grace_kept{
    .name = "recovery_grace_kept",
    .claim = "A cluster that had permanently lost its quorum was not rebuilt before its grace period ended",
    .when = "a lost cluster was rebuilt",
    .details = "Reads `etcd_members` and `etcd_status`.",
    .judge = judge_grace,
    .traits = needs_peace};

const GuaranteeType guarantee::old_cluster_ended{.name = "old_cluster_ended",
                                                 .claim = "A cluster was rebuilt only after all its old members had stopped",
                                                 .when = "a cluster was rebuilt",
                                                 .details = "Reads `etcd_pods` while `etcd_status` reports a recovery.",
                                                 .judge = judge_old_cluster};

const GuaranteeType guarantee::etcd_old_data_kept{.name = "etcd_old_data_kept",
                                                  .claim = "The etcd operator kept a copy of the old data when it rebuilt a cluster",
                                                  .when = "a cluster with data was rebuilt",
                                                  .details = "Reads `etcd_old_data`. A surviving member needs a new copy at each recovery.",
                                                  .extent = Extent::outcome,
                                                  .judge = judge_old_data};

const GuaranteeType guarantee::etcd_revisions_rise{.name = "etcd_revisions_rise",
                                                   .claim = "No client of the operator's etcd saw the revision decrease",
                                                   .when = "the etcd operator runs",
                                                   .details = "Reads `etcd_revision_back` and `etcd_relist`.",
                                                   .judge = judge_revisions};

}  // namespace skidpad::suites::etcd_operator
