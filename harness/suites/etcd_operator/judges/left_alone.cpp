// The operator keeps its hands off a cluster that is paused, and off the running members of one that has no quorum.
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

Findings judge_paused(const Observed& run) {
  Findings found;
  std::map<std::string, bool> members;  ///< whether it votes, by ID
  std::set<std::string> pods;           ///< by UID
  const auto accuse = [&found](Duration time) { found.at({"changed", "etcd"}, time, "the members changed while the cluster was paused"); };
  Duration paused_since = Duration::max();
  std::optional<Duration> silent_since;  ///< a change seen after an outage may date from its beginning
  std::int64_t generation = 0;
  bool ever = false;
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterStatus>()) {
      const bool has_missed_a_change = status->generation > std::exchange(generation, status->generation) + 1;
      if (has_missed_a_change || !status->paused) paused_since = Duration::max();
      // A step that began before the pause may still be finished.
      if (status->paused && paused_since == Duration::max()) paused_since = event.time + run.timers.healer_poll_interval;
      ever = ever || status->paused;
    }
    if (const auto* const look = event.as<MemberPods>()) {
      // During a recovery no member serves, so only the pods show what the operator does.
      const std::size_t known = pods.size();
      for (const MemberPods::Pod& pod : look->pods) pods.insert(pod.uid);
      if (pods.size() > known && event.time > paused_since) accuse(event.time);
    }
    const auto* const look = event.as<EtcdMembers>();
    if (look != nullptr && !look->serves) silent_since = silent_since.value_or(event.time);
    if (look == nullptr || !look->serves) continue;
    std::map<std::string, bool> now;
    for (const Member& member : look->members) now[member.id] = member.voter;
    if (std::exchange(silent_since, std::nullopt).value_or(event.time) > paused_since && now != members) accuse(event.time);
    members = std::move(now);
  }
  return ever ? found.held("no member was added or removed while the cluster was paused")
              : found.nothing_to_judge("the cluster was never paused");
}

Findings judge_without_quorum(const Observed& run) {
  Findings found;
  std::vector<Interval> silences = silences_of(run);
  if (!silences.empty() && !run.all<EtcdMembers>().front()->serves) silences.erase(silences.begin());  // the cluster had not begun to serve
  if (silences.empty()) return found.nothing_to_judge("the quorum was never lost");
  std::map<std::string, std::string> running;  ///< members' pods at the last observation: node by UID
  bool is_recovering = false, knows_of_loss = false;
  Duration recovering = -1h;  ///< when a recovery was last reported; the pods that it stops are seen a little later
  for (const Seen& event : run.events) {
    if (const auto* const status = event.as<ClusterStatus>();
        status != nullptr && (std::exchange(is_recovering, status->is_recovering()) || is_recovering)) {
      recovering = event.time;
    }
    if (const auto* const status = event.as<ClusterStatus>()) knows_of_loss = status->phase == "QuorumLost";
    if (event.reported("RecoveryStep") != nullptr) recovering = event.time;  // a quick recovery fits between two polls of the status
    const auto* const look = event.as<MemberPods>();
    if (look == nullptr) continue;
    // Find an outage that the operator must have seen, and that is not just our own poll hanging on one member while the others served.
    const auto silence = std::ranges::find_if(silences, [&](Interval time) {
      return time.begin + (knows_of_loss ? heard_late_max : run.look) < event.time && (event.time + 1s < time.end || time.end == run.end);
    });
    for (const auto& [uid, node] : running) {
      const bool is_there =
          std::ranges::any_of(look->pods, [id = uid](const MemberPods::Pod& pod) { return pod.uid == id && !pod.deleting; });
      if (!is_there && silence != silences.end() && !is_recovering && event.time - recovering > run.look) {
        found.at({"stopped", node}, event.time,
                 "the member on " + node + " was stopped, and there had been no quorum since " + describe(silence->begin));
      }
    }
    running.clear();
    for (const MemberPods::Pod& pod : look->pods) {
      if (!pod.deleting && pod.phase == "Running") running[pod.uid] = pod.node;
    }
  }
  return found.held("no running member was stopped while there was no quorum");
}

}  // namespace

const GuaranteeType guarantee::left_alone_while_paused{.name = "left_alone_while_paused",
                                                       .claim = "The etcd operator changed no member of a paused cluster",
                                                       .when = "the cluster was paused",
                                                       .details = "Reads `etcd_status`, `etcd_members` and `etcd_pods`.",
                                                       .judge = judge_paused};

const GuaranteeType guarantee::left_alone_without_quorum{.name = "left_alone_without_quorum",
                                                         .claim = "The etcd operator stopped no running member while there was no quorum",
                                                         .when = "the operator's cluster lost its quorum",
                                                         .details = "Reads `etcd_members`, `etcd_pods` and `etcd_status`.",
                                                         .judge = judge_without_quorum};

}  // namespace skidpad::suites::etcd_operator
