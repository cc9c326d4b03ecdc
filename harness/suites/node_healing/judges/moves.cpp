// Pods of the workload are not moved off healthy nodes needlessly: not again and again, not before the last moved pod has a successor, not
// soon after the scheduler put one back, and not while another pod is not Ready. A move that is reported really happens.
#include "harness/check/placed_workload.hpp"
#include "harness/history/spread_patience.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

struct Move {
  std::string pod, node;
  Duration time{};
  bool is_in_vain = false;  ///< its successor is on the same node
};

/// Two pods of a Deployment: the second was removed while the first was still not Ready, or its move had not succeeded.
struct Haste {
  std::string_view rule;
  std::string first, second;
  Interval time;
  const char* what;  ///< the state of the first pod
};

struct Pods {
  std::set<std::string> there, placed, taken;
  std::map<std::string, Duration> unready_since;
  std::size_t most = 0;
  Interval taking;
  std::optional<Move> missing;  ///< the pod that left last, until a new pod appears
  std::optional<Move> last;     ///< the pod that left last, until a node changes

  void follow(const ObjectSeen& pod, bool is_node_open, std::vector<Haste>& hastes) {
    const std::string name = pod.name();
    const bool leaves = pod.is_deleted() || pod.deleting;
    if (!pod.node.empty() && placed.insert(name).second && !leaves && last) last->is_in_vain = pod.node == last->node;
    if (leaves || pod.has_finished() || pod.is_healthy()) unready_since.erase(name);
    else unready_since.try_emplace(name, pod.time);
    if (leaves && there.erase(name) > 0 && is_node_open) {
      for (const auto& [other, since] : unready_since) {
        hastes.push_back({"beside_unready", other, name, {since, pod.time}, "was not Ready"});
      }
      if (last && last->is_in_vain) {
        hastes.push_back({"too_soon", last->pod, name, {last->time, pod.time}, "had just returned to its node"});
      }
      if (missing) hastes.push_back({"too_soon", missing->pod, name, {missing->time, pod.time}, "had no successor yet"});
      missing = last = Move{name, pod.node, pod.time};
      taking = {taken.empty() ? pod.time : taking.begin, pod.time};
      taken.insert(name);
    }
    if (!leaves && there.insert(name).second) missing.reset();
    most = std::max(most, there.size());
  }
};

Findings judge_moves(const Observed& run) {
  Findings found;
  std::map<std::string, Pods> deployments;
  std::vector<Haste> hastes;
  std::set<std::string> open_nodes;
  std::map<std::string, Duration> said_moved;           ///< by name: pods that a controller reported as moved
  std::map<std::string, std::optional<Duration>> left;  ///< all pods by name: when each began to terminate
  std::size_t node_changes = 0;                         ///< counted while there was a workload: each is a reason to move pods
  for (const Seen& event : run.events) {
    if (const KubernetesEvent* const move = event.reported("PodSpread")) {
      said_moved.try_emplace(move->subject.substr(move->subject.rfind('/') + 1), event.time);
    }
    if (const ObjectSeen* const node = event.node()) {
      const bool has_changed =
          node->is_healthy() && !node->unschedulable ? open_nodes.insert(node->name()).second : open_nodes.erase(node->name()) > 0;
      node_changes += has_changed && !deployments.empty();
      for (auto& [name, pods] : deployments) pods.last.reset();
    } else if (const ObjectSeen* const pod = event.workload_pod()) {
      deployments[deployment_of(pod->subject)].follow(*pod, open_nodes.contains(pod->node), hastes);
      std::optional<Duration>& since = left[pod->name()];
      if (pod->is_deleted() || pod->deleting) since = since.value_or(event.time);
    }
  }

  std::size_t taken = 0;
  for (const auto& [deployment, pods] : deployments) {
    taken += pods.taken.size();
    const std::size_t allowed = pods.most * (node_changes / 2 + 1);
    if (pods.taken.size() > allowed) {
      found.within({pods.taken.size() > allowed + pods.most ? "too_many" : "once_more", deployment}, pods.taking,
                   counted(pods.taken.size(), "pod") + " of " + deployment + " removed from healthy nodes, where it has " +
                       std::to_string(pods.most) + " and nodes changed " + counted(node_changes, "time"));
    }
  }
  for (const auto& [pod, time] : said_moved) {
    if (left.contains(pod)) {
      found.lasted({"stayed", pod}, {time, left.at(pod).value_or(run.end)}, run.look, pod + " was reported as moved, but stayed");
    }
  }
  for (const Haste& haste : hastes) {
    const bool is_hasty = haste.rule == "too_soon"
                              ? said_moved.contains(haste.first) && 2 * haste.time.length() <= history::spread_retry(run.timers)
                              : haste.time.length() > run.look;
    if (is_hasty && said_moved.contains(haste.second)) {
      found.within({haste.rule, haste.second}, haste.time, haste.second + " was moved, though " + haste.first + " " + haste.what);
    }
  }
  return taken == 0 ? found.nothing_to_judge("no pod was removed from a healthy node")
                    : found.held(counted(taken, "pod") + " removed from healthy nodes, none unnecessarily");
}

}  // namespace

const GuaranteeType guarantee::moves_bounded{
    .name = "moves_bounded",
    .claim = "Pods were not moved from healthy nodes too often or too soon, and every reported move happened",
    .when = "workload pods were removed from healthy nodes",
    .details =
        "A Deployment may have as many moves as replicas, once for each node that leaves and returns, and once more. A moved pod must have "
        "a successor before the next move. No pod may be moved soon after one returned to its node, or while another is not Ready.",
    .judge = judge_moves};

}  // namespace skidpad::suites::node_healing
