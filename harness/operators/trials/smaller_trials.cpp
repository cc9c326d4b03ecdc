#include "harness/operators/trials/smaller_trials.hpp"

namespace skidpad::operators {

TrialCut TrialCut::with(TrialCut other) const {
  other.steps.insert(steps.begin(), steps.end());
  other.disturbances.insert(disturbances.begin(), disturbances.end());
  return other;
}

std::vector<TrialCut> cuts_of(const scenario::Scenario& trial) {
  std::vector<TrialCut> cuts;
  for (std::uint32_t i = 1; i <= trial.trial->disturb.size(); ++i) cuts.push_back({.disturbances = {i}});
  TrialCut tail;
  for (auto step = static_cast<std::uint32_t>(trial.faults.size()); step > 0; --step) {
    cuts.push_back({.steps = {step}});
    tail.steps.insert(step);
    if (tail.size() > 1) cuts.push_back(tail);
  }
  std::ranges::stable_sort(cuts, std::greater(), &TrialCut::size);
  return cuts;
}

std::optional<scenario::Scenario> cut_trial(const scenario::Scenario& trial, const TrialCut& cut) {
  const auto renumbered = [&cut](std::uint32_t step) {
    return step - static_cast<std::uint32_t>(std::distance(cut.steps.begin(), cut.steps.lower_bound(step)));
  };
  scenario::Scenario smaller = trial;
  std::vector<scenario::Disturbance>& disturb = smaller.trial->disturb;
  for (auto step = cut.steps.rbegin(); step != cut.steps.rend(); ++step) smaller.faults.erase(smaller.faults.begin() + *step - 1);
  for (auto one = cut.disturbances.rbegin(); one != cut.disturbances.rend(); ++one) disturb.erase(disturb.begin() + *one - 1);
  if (smaller.faults.empty() || (disturb.empty() && !cut.disturbances.empty())) return std::nullopt;
  if (cut.steps.contains(1)) {
    smaller.faults.front().when = trial.faults.front().when, smaller.faults.front().awaited = trial.faults.front().awaited;
  }
  for (scenario::Disturbance& one : disturb) {
    if (cut.steps.contains(one.step) || cut.steps.contains(one.until.value_or(0))) return std::nullopt;
    one.step = renumbered(one.step);
    if (one.until) one.until = renumbered(*one.until);
  }
  return find_contradiction(smaller) ? std::nullopt : std::optional(smaller);
}

}  // namespace skidpad::operators
