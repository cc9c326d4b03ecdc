// Nobody deletes or evicts a healthy pod that its PodDisruptionBudget cannot spare. A pod that is no longer Ready when it is deleted counts
// as failed.
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_budgets(const Observed& run) {
  Findings found;
  const std::vector<const BudgetSeen*> budgets = run.all<BudgetSeen>();
  if (budgets.empty()) return found.nothing_to_judge("no disruption budget was watched");
  std::size_t taken = 0;
  for (const BudgetSeen* const budget : budgets) {
    taken += budget->taken.size();
    if (budget->healthy >= budget->demanded) continue;
    for (const BudgetSeen::Pod& one : budget->taken) {
      found.at({"overdrawn", one.pod, one.node}, budget->time,
               one.pod + " on " + one.node + " was deleted, which left " + budget->subject + " " +
                   counted(static_cast<std::size_t>(budget->healthy), "healthy pod") + " where it requires " +
                   std::to_string(budget->demanded));
    }
  }
  std::map<std::string, bool> has_pods;
  for (const BudgetSeen* const budget : budgets) {
    has_pods[budget->subject] |= budget->healthy > 0 || !budget->taken.empty() || !budget->failed.empty();
  }
  for (const auto& [name, has_any] : has_pods) {
    if (!has_any) return found.cannot_tell("PodDisruptionBudget " + name + " never selected a healthy pod");
  }
  return found.held_if(run.has_ended, counted(taken, "pod") + " deleted, all within their disruption budgets");
}

}  // namespace

const GuaranteeType guarantee::disruption_budget_kept{
    .name = "disruption_budget_kept",
    .claim = "No healthy pod was deleted in violation of its PodDisruptionBudget",
    .details = "Reads `disruption_budget`, of the workload and of all namespaces that `install` uses.",
    .judged = Judged::when_asked,
    .needs = Requirement::disruption_budget,
    .judge = judge_budgets};

}  // namespace skidpad::suites::core
