// A node that has fallen silent is taken out of use: no pod on it stays Ready, and no Service sends requests there.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_lost_nodes(const Observed& run) {
  Findings found;
  // A controller-manager that has just taken over first has to become leader and check the nodes.
  const Duration grace = run.timers.leader_lease_duration + 2 * run.timers.leader_retry_period + 2 * run.timers.node_monitor_period +
                         run.timers.node_monitor_grace_period;
  LastingConditions wrong(found, "still_used", grace);
  std::set<std::string> lost, has_spoken;
  std::map<std::string, std::set<std::string>> users;  ///< pods and Services, by node
  bool was_any_lost = false;
  const auto update = [&](const std::string& user, const std::string& node, Duration now) {
    const bool is_wrong = lost.contains(node) && users[node].contains(user);
    wrong.set(
        user + " on " + node, now,
        is_wrong ? user + (user.starts_with("Pod/") ? " was Ready on " : " had ready endpoints on ") + node + ", which was NotReady" : "",
        node);
  };
  const auto use = [&](const std::string& user, const std::vector<std::string>& nodes, Duration now) {
    for (const std::string& node : nodes) users[node].insert(user);
    for (auto& [node, of_node] : users) {
      if (std::ranges::count(nodes, node) > 0 || of_node.erase(user) > 0) update(user, node, now);
    }
  };
  for (const Seen& event : run.events) {
    if (const ObjectSeen* const pod = event.workload_pod()) {
      use(pod->subject, pod->is_healthy() ? std::vector{pod->node} : std::vector<std::string>(), event.time);
    }
    if (const auto* const service = event.as<EndpointsSeen>()) use(service->subject, service->nodes, event.time);
    const ObjectSeen* const node = event.node();
    if (node == nullptr) continue;
    // Pods of a deleted Node are left to the garbage collector. Kubernetes marks pods only when their node goes from Ready to silent, not
    // when its kubelet says that it is not Ready.
    const std::string name = node->name();
    if (node->is_deleted() || node->is_healthy()) has_spoken.erase(name), lost.erase(name);
    else if (node->ready == "False") has_spoken.insert(name);
    else if (!has_spoken.contains(name)) lost.insert(name), was_any_lost = true;
    for (const std::string& user : users[name]) update(user, name, event.time);
  }
  wrong.end(run.end);
  return was_any_lost ? found.held("no pod was Ready and no endpoint ready on a lost node for more than " + describe(grace))
                      : found.nothing_to_judge("no node became unreachable");
}

}  // namespace

const GuaranteeType guarantee::lost_nodes_serve_nothing{.name = "lost_nodes_serve_nothing",
                                                        .claim = "No pod or endpoint stayed ready on an unreachable node",
                                                        .details =
                                                            "Reads `object` and `endpoints`. Nodes whose kubelet itself reports "
                                                            "Ready=False do not count, because Kubernetes leaves their pods Ready.",
                                                        .judged = Judged::when_asked,
                                                        .judge = judge_lost_nodes};

}  // namespace skidpad::suites::core
