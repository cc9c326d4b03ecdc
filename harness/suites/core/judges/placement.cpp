// Pods run on nodes of their plane, and are pending with a reason if the plane has no node. A node that leaves its plane keeps the pods it
// has.
#include "harness/check/plane_moves.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

std::string misplacement(const Placement& pod) {
  if (pod.gone) return "";
  if (pod.node.empty()) {
    return pod.hosts > 0 || !pod.reason.empty()
               ? ""
               : pod.subject + " waited for a node of plane " + pod.plane + ", of which there was none, and no reason was reported";
  }
  return std::ranges::count(pod.node_planes, pod.plane) > 0 ? ""
                                                            : pod.subject + " was on " + pod.node + ", which is not in plane " + pod.plane;
}

std::string mixed_planes(const Observed& run, const Placement& pod) {
  if (pod.gone || may_share_planes(run, pod.node_planes, pod.time)) return "";
  return pod.subject + " was on " + pod.node + ", which is in planes that must be separate: " + listed(pod.node_planes);
}

Findings judge_planes(const Observed& run) {
  Findings found;
  // A label or the scheduler's message may arrive after the pod, and a scheduler may have to start first.
  const Duration allowed = std::max<Duration>(2 * run.timers.leader_lease_duration, 10s);
  LastingConditions wrong(found, "misplaced", allowed), shared(found, "planes_mixed", allowed);
  std::map<std::string, std::string> belongs_to;  ///< by pod: its node, if that was in the pod's plane when the pod arrived
  std::set<std::string> waited;
  for (const Placement* const pod : run.all<Placement>()) {
    std::string& home = belongs_to[pod->subject];
    const bool is_at_home = !pod->node.empty() && pod->node == home;
    std::string what = is_at_home ? "" : misplacement(*pod);
    std::string mixed = is_at_home || !what.empty() ? "" : mixed_planes(run, *pod);
    if (what.empty() && mixed.empty() && !pod->node.empty()) home = pod->node;
    if (pod->node.empty() && !pod->reason.empty() && pod->hosts.value_or(0) == 0) waited.insert(pod->subject);
    wrong.set(pod->subject, pod->time, std::move(what), pod->node);
    shared.set(pod->subject, pod->time, std::move(mixed), pod->node);
  }
  wrong.end(run.end);
  shared.end(run.end);
  if (belongs_to.empty()) return found.nothing_to_judge("pod placement was not watched");
  return found.held(counted(belongs_to.size(), "pod") + " kept to the nodes of their planes" +
                    (waited.empty() ? "" : "; " + std::to_string(waited.size()) + " waited for one, with a reported reason"));
}

}  // namespace

const GuaranteeType guarantee::planes_respected{
    .name = "planes_respected",
    .claim = "Pods ran only on nodes of their plane, and stayed Pending with a reason if it had none",
    .when = "pods were watched",
    .details =
        "Compares `placement` with the topology. Your own pods belong on the workers, unless they tolerate or select a node role, name "
        "their node, or are in kube-system.",
    .requestable = true,
    .judge = judge_planes};

}  // namespace skidpad::suites::core
