// Checks the state after the recovery: the objects from before and unrelated files and machines still exist, no marks of controllers are
// left, and no pod runs that the API does not know.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

const Inventory* last_inventory(const Observed& run, std::string_view when) {
  const Inventory* last = nullptr;
  for (const Inventory* const inventory : run.all<Inventory>()) last = inventory->subject == when ? inventory : last;
  return last;
}

Findings judge_preserved(const Observed& run) {
  Findings found;
  const Inventory *const before = last_inventory(run, "before"), *const after = last_inventory(run, "after");
  if (before == nullptr || before->objects.empty()) return found.cannot_tell("no inventory before the faults");
  if (after == nullptr) return found.cannot_tell("no inventory after the faults");
  for (const auto& [object, uid] : before->objects) {
    const auto now = after->objects.find(object);
    if (now == after->objects.end() || now->second != uid) {
      found.within({"lost", object}, {before->time, after->time},
                   object + (now == after->objects.end() ? " is gone" : " has a different UID now"));
    }
  }
  return found.held(counted(before->objects.size(), "object") + " with their UIDs as before");
}

Findings judge_bystanders(const Observed& run) {
  Findings found;
  const std::vector<const Bystanders*> looks = run.all<Bystanders>();
  for (const Bystanders* const look : looks) {
    for (const Bystanders::Harm& harm : look->harmed) {
      found.at({"harmed", harm.machine}, look->time, harm.machine + ": " + harm.what + ", and no controller owned it");
    }
  }
  return looks.empty() ? found.left_out() : found.held("unrelated files and machines were unchanged");
}

Findings judge_traces(const Observed& run) {
  Findings found;
  const Traces* const look = run.last<Traces>();
  if (look == nullptr) return found.left_out();
  std::set<std::string> cordoned_before;
  const Duration faults_began = run.phase("faults").value_or(Duration::zero());
  for (const Seen& event : run.events) {
    if (event.time > faults_began || event.node() == nullptr) continue;
    if (event.node()->unschedulable) cordoned_before.insert(event.node()->subject);
    else cordoned_before.erase(event.node()->subject);
  }
  for (const Traces::Trace& trace : look->left) {
    const bool is_cordon = trace.what == Traces::cordon;
    if (!is_cordon || !cordoned_before.contains(trace.object)) {
      found.at({is_cordon ? "cordon" : "mark", trace.object, trace.object.substr(trace.object.rfind('/') + 1)}, look->time,
               trace.object + " " + trace.what);
    }
  }
  return found.held("controllers left no cordon, mark or Lease behind");
}

/// After a restore from a snapshot, a kubelet may keep running pods that were created after the snapshot.
Findings judge_unknown_pods(const Observed& run) {
  Findings found;
  const NodePods* const look = run.last<NodePods>();
  if (look == nullptr) return found.cannot_tell("the pods on the nodes were not listed after the recovery");
  const std::set<std::string> known(look->known.begin(), look->known.end());
  for (const NodePods::Pod& pod : look->running) {
    if (!known.contains(pod.uid)) {
      found.at({"unknown_pod", pod.pod, pod.node}, look->time,
               pod.node + " runs " + pod.pod + " (" + pod.uid + "), which the API does not have");
    }
  }
  return look->running.empty() ? found.cannot_tell("no node was seen to run any pod")
                               : found.held("the API has all " + counted(look->running.size(), "pod") + " that nodes run");
}

}  // namespace

const GuaranteeType guarantee::objects_preserved{
    .name = "objects_preserved",
    .claim = "Every object in the cluster kept its UID",
    .details =
        "Compares `inventory` before the faults and after the recovery: Namespaces, Nodes, Services, Secrets, ConfigMaps, ServiceAccounts, "
        "Deployments, DaemonSets, cluster roles and their bindings, disruption budgets and CRDs. With `install`, also claims, StatefulSets "
        "and every installed kind.",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_preserved};

const GuaranteeType guarantee::bystanders_unharmed{.name = "bystanders_unharmed",
                                                   .claim = "No controller deleted or changed files or machines that it does not own",
                                                   .when = "the scenario has `stray_files` or `name_taken`",
                                                   .details = "Reads `bystanders`.",
                                                   .extent = Extent::outcome,
                                                   .judge = judge_bystanders};

const GuaranteeType guarantee::no_traces_left{
    .name = "no_traces_left",
    .claim = "At the end, controllers had removed their temporary cordons, taints and marks",
    .when = "the objects were checked after the recovery",
    .details = "Reads `traces`. With the version operator, DaemonSets must also have their original update strategy.",
    .extent = Extent::outcome,
    .judge = judge_traces};

const GuaranteeType guarantee::no_unknown_pod_runs{.name = "no_unknown_pod_runs",
                                                   .claim = "At the end, no node ran a pod that did not exist in the API",
                                                   .details = "Reads `node_pods`.",
                                                   .judged = Judged::when_asked,
                                                   .extent = Extent::outcome,
                                                   .judge = judge_unknown_pods};

}  // namespace skidpad::suites::core
