// Whether the installed workloads let a node be drained, and do not keep all their replicas on one node.
#include "harness/suites/charts/judges.hpp"

namespace skidpad::suites::charts {
namespace {

Findings judge_drains(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::BudgetsSeen>();
  if (looks.empty()) return found.nothing_to_judge("the budgets were not read");
  for (const history::BudgetsSeen::Budget& budget : looks.front()->budgets) {
    if (!budget.blocks_drains()) continue;
    const std::string why = budget.overlaps.empty() ? "it allows no disruption of its " + counted(std::size_t(budget.pods), "healthy pod")
                                                    : "it selects a pod of " + subject_title(budget.overlaps) + " too";
    const Duration time = looks.front()->time;
    found.stated({"blocked", budget.object.id}, {time, time}, title_with_file(budget.object) + " blocks every drain: " + why);
  }
  return found.held(counted(looks.front()->budgets.size(), "budget") + " read");
}

Findings judge_spread(const Observed& run) {
  Findings found;
  const auto looks = run.all<history::ReplicasSeen>();
  if (looks.empty()) return found.nothing_to_judge("the replicas were not read");
  const history::ReplicasSeen& look = *looks.front();
  if (look.workers < 2) return found.cannot_tell("the cluster has fewer than two workers");
  for (const auto& [object, nodes] : look.workloads) {
    if (nodes.size() < 2 || std::ranges::count(nodes, nodes.front()) < std::ssize(nodes)) continue;
    const std::string what = "all " + counted(nodes.size(), "replica") + " of " + title_with_file(object) + " share a node";
    found.stated({"one_node", object.id}, {look.time, look.time}, what + ", of " + counted(std::size_t(look.workers), "worker"));
  }
  return found.held(counted(look.workloads.size(), "workload") + " read");
}

}  // namespace

const GuaranteeType guarantee::drains_allowed{.name = "drains_allowed",
                                              .claim = "No installed disruption budget blocks every drain",
                                              .details =
                                                  "Reads `budgets_seen`. In the steady state, each budget must allow a disruption, and no "
                                                  "pod may have two. If one blocks, a scenario with `drain_node` ends before its faults.",
                                              .judged = Judged::when_asked,
                                              .extent = Extent::outcome,
                                              .judge = judge_drains};

const GuaranteeType guarantee::replicas_spread{
    .name = "replicas_spread",
    .claim = "No workload with several replicas has them all on one node",
    .details = "Reads `replicas_seen`, of the steady state before the faults. Unknown with fewer than two workers.",
    .judged = Judged::when_asked,
    .extent = Extent::outcome,
    .judge = judge_spread};

}  // namespace skidpad::suites::charts
