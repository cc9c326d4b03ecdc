/// @file smaller_trials.hpp
/// What can be left out of a trial: disturbances, single steps, and all steps from a given one on.
/// Promise: a remaining disturbance still refers to the same steps, and a disturbed trial stays disturbed.
#pragma once

#include <set>

#include "harness/scenario/scenario.hpp"

namespace skidpad::operators {

/// Steps and disturbances are numbered from 1, as in the original trial.
struct TrialCut {
  std::set<std::uint32_t> steps, disturbances;

  std::size_t size() const { return steps.size() + disturbances.size(); }
  TrialCut with(TrialCut other) const;
};

/// The largest cut comes first.
std::vector<TrialCut> cuts_of(const scenario::Scenario& trial);
/// None if the remaining parts depend on a part that is left out.
std::optional<scenario::Scenario> cut_trial(const scenario::Scenario& trial, const TrialCut& cut);

}  // namespace skidpad::operators
