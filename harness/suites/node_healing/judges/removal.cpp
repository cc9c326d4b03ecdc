// How the healer removes a worker: it cordons it, deletes the machine before the Node and the pods, and leaves no pod behind.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// When each pod that was on the node left it. A pod that is scheduled there afterwards is left to the garbage collector.
std::map<std::string, Duration> pods_left(const Observed& run, const std::string& node, Duration gone) {
  std::map<std::string, Duration> left;
  for (const Seen& event : run.events) {
    const ObjectSeen* const pod = event.pod();
    if (pod != nullptr && pod->node == node && (event.time <= gone || left.contains(pod->subject))) {
      left[pod->subject] = pod->is_deleted() ? event.time : run.end;
    }
  }
  return left;
}

/// Left to the garbage collector, the pods would stay for 40 s.
Findings judge_cleared(const Observed& run) {
  Findings found;
  const std::vector<Remediation> all = remediations(run);
  std::map<std::string, const ObjectSeen*> deletions;  ///< the last deletion of each Node
  for (const Seen& event : run.events) {
    if (event.node() != nullptr && event.node()->is_deleted()) deletions[event.node()->name()] = event.node();
  }
  std::size_t removed = 0;
  for (const Remediation& one : all) {
    if (!deletions.contains(one.node)) continue;
    ++removed;
    const ObjectSeen& deletion = *deletions.at(one.node);
    if (deletion.time >= one.started && !deletion.unschedulable) {
      found.at({"not_cordoned", one.node}, deletion.time, one.node + " was deleted without having been cordoned");
    }
    const Duration gone = std::max(deletion.time, one.started);
    for (const auto& [pod, left] : pods_left(run, one.node, gone)) {
      found.lasted({"pod_stays", pod, one.node}, {gone, left}, 10s, pod + " stayed on " + one.node + " after that node was deleted");
    }
  }
  return all.empty() ? found.nothing_to_judge("no remediation in this run")
                     : found.held(counted(removed, "node") + " removed, each cordoned and emptied");
}

/// A worker's pods may still write while its machine exists. If machines cannot be deleted, a worker without power keeps its Node and its
/// pods.
Findings judge_machine_first(const Observed& run) {
  Findings found;
  const std::vector<Premise> locks = run.premises({Effect::machines_locked}), power_cuts = run.premises({Effect::power_lost});
  if (locks.empty()) return found.nothing_to_judge("machines could be deleted throughout");
  std::map<std::string, Duration> begun;  ///< start of each replacement: from then on its machine may have been deleted
  for (const Seen& event : run.events) {
    if (const RemediationStep* const start = event.remediation("started")) begun.try_emplace(start->subject, event.time);
    const auto* const object = event.as<ObjectSeen>();
    // A finished pod writes no more, and the API deletes it at once.
    if (object == nullptr || !object->is_deleted() || object->has_finished()) continue;
    const std::string node = event.node() != nullptr ? object->name() : object->node;
    const auto keeps_it = [&](const Premise& lock) {
      return lock.time.contains(event.time) && (!begun.contains(node) || lock.time.begin <= begun.at(node));
    };
    const auto has_it_off = [&](const Premise& cut) { return cut.time.contains(event.time) && cut.is_on(node); };
    if (std::ranges::any_of(locks, keeps_it) && std::ranges::any_of(power_cuts, has_it_off)) {
      found.at({"machine_there", object->subject, node}, event.time,
               object->subject + " was deleted while the machine " + node + " was there");
    }
  }
  return found.held("no Node was deleted while its machine still existed");
}

}  // namespace

const GuaranteeType guarantee::replaced_nodes_cleared{
    .name = "replaced_nodes_cleared",
    .claim = "Every replaced worker was cordoned before its Node was deleted, and its pods were removed",
    .when = "there are remediations",
    .details = "Reads `object` events of nodes and pods.",
    .judge = judge_cleared,
    .traits = about_node_repair};

const GuaranteeType guarantee::machine_gone_first{
    .name = "machine_gone_first",
    .claim = "No unreachable worker lost its Node or its pods while its machine still existed",
    .when = "a fault prevents the deletion of machines",
    .details = "Reads `object` events of workers without power, and of their pods.",
    .judge = judge_machine_first,
    .traits = about_node_repair};

}  // namespace skidpad::suites::node_healing
