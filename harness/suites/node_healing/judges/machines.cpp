// In the end there are as many worker machines as at the start, each a node, and each replacement has the labels of the worker before it.
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// Checks that the node is in the pool that the administrator last requested for it.
void judge_pool(const Observed& run, const Machines& seen, const std::string& node, const std::vector<Remediation>& all, Findings& found) {
  const auto is_in_its_place = [&node](const std::string& other) { return place_of(other) == place_of(node); };
  std::vector<Premise> changes = run.premises({Effect::pool_changed});
  std::erase_if(changes, [&](const Premise& change) { return std::ranges::none_of(change.nodes, is_in_its_place); });
  if (changes.empty()) {
    if (std::ranges::count(seen.in_no_pool, node) > 0) {
      found.at({"label_lost", node, lineage_of(node)}, seen.time,
               "node " + node + " lacks a label that the administrator had set on its predecessor");
    }
    return;
  }
  const Premise& change = changes.back();
  // A change that comes while its worker is being replaced may be too late for the replacement.
  const bool came_too_late =
      !change.is_on(node) && (was_being_replaced(all, node, change.time.begin) || was_being_replaced(all, node, change.time.begin + 1s));
  if (!change.is_confirmed || came_too_late || !seen.pools.contains(node) || !seen.pools_asked.contains(change.id)) return;
  const std::string &pool = seen.pools.at(node), &asked = seen.pools_asked.at(change.id);
  if (pool != asked) {
    found.within({change.is_on(node) && asked != "none" ? "pool_overwritten" : "other_pool", node, lineage_of(node)},
                 {change.time.begin, seen.time},
                 "the pool of node " + node + " is \"" + pool + "\", and its administrator had changed it to \"" + asked + "\"");
  }
}

Findings judge_machines(const Observed& run) {
  Findings found;
  const Machines* const seen = run.last<Machines>();
  if (seen == nullptr) return found.nothing_to_judge("the worker machines were not listed");
  if (!seen->error.empty()) return found.cannot_tell("the machines could not be listed: " + seen->error);
  const std::vector<Remediation> all = remediations(run);
  for (const std::string& machine : seen->machines) {
    if (std::ranges::count(seen->nodes, machine) == 0) found.at({"no_node", machine}, seen->time, "machine " + machine + " has no Node");
  }
  for (const std::string& node : seen->nodes) {
    if (std::ranges::count(seen->machines, node) == 0) found.at({"no_machine", node}, seen->time, "node " + node + " has no machine");
    if (std::ranges::count(seen->unlabelled, node) > 0) {
      found.at({"unlabelled", node, lineage_of(node)}, seen->time, "node " + node + " lacks the role of a worker, or its zone");
    }
    judge_pool(run, *seen, node, all, found);
  }
  const auto wanted = static_cast<std::size_t>(seen->wanted), count = seen->machines.size();
  if (count > wanted || count + count_retired_workers(run) < wanted) {
    found.at({"count", "workers"}, seen->time, counted(count, "worker machine") + " where " + std::to_string(wanted) + " are wanted");
  }
  return found.held(counted(count, "machine") + ", each with a Node");
}

}  // namespace

const GuaranteeType guarantee::machines_match_nodes{
    .name = "machines_match_nodes",
    .claim = "At the end there were as many worker machines as at the start, each with a Node",
    .when = "the node healer runs",
    .details =
        "Reads `machines`. Replacements must have their role, their zone and the pool label that the administrator last set. Workers that "
        "the administrator marked `leave_alone` and removed are subtracted.",
    .extent = Extent::outcome,
    .judge = judge_machines,
    .traits = about_recovery};

}  // namespace skidpad::suites::node_healing
