/// @file smaller_trials.hpp
/// What can be left out of a trial: disturbances, single steps, and all steps from one on.
/// Promise: a disturbance that stays still names the same steps, and a disturbed trial stays disturbed.
#pragma once

#include <set>

#include "harness/scenario/scenario.hpp"

namespace skidpad::operators {

/// Both count from 1, in the trial as it was at first.
struct TrialCut {
  std::set<std::uint32_t> steps, disturbances;

  std::size_t size() const { return steps.size() + disturbances.size(); }
  TrialCut with(TrialCut other) const;
};

/// The largest first.
std::vector<TrialCut> cuts_of(const scenario::Scenario& trial);
/// None if what stays needs what is left out.
std::optional<scenario::Scenario> cut_trial(const scenario::Scenario& trial, const TrialCut& cut);

}  // namespace skidpad::operators
