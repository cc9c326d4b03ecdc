/// @file rest_rules.hpp
/// Where a scenario waits for rest, and what follows from that.
#pragma once

#include "harness/history/object_states.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

inline bool waits_for_rest(const Fault& fault) { return fault.when == history::when_at_rest; }
inline bool has_rests(const Scenario& scenario) { return std::ranges::any_of(scenario.faults, waits_for_rest); }

/// Whether the run goes on from this fault when the cluster is at rest, ready or not.
inline bool ends_at_rest(const Scenario& scenario, std::size_t index) {
  for (const Fault& later : std::span(scenario.faults).subspan(index + 1)) {
    if (waits_for_rest(later) || later.when == history::when_recovered) return waits_for_rest(later);
  }
  return has_rests(scenario);
}

/// A trial that only changes objects, and has only controllers of the user's. No node can fall silent unnoticed, and no suite needs traffic
/// or metrics.
inline bool is_trial_of_steps(const Scenario& scenario) {
  const auto is_step = [](const Fault& fault) { return fault.kind->is_step; };
  const auto runs = [&scenario](const auto& bundled) { return scenario.controllers.runs(bundled.first); };
  return scenario.trial && std::ranges::all_of(scenario.faults, is_step) && std::ranges::none_of(scenario.controllers.settings, runs);
}

/// The steps of a run that depend on its scenario.
struct RunCourse {
  bool scrapes_metrics = true;
  bool rests_unrecovered = false;  ///< the last wait for rest does not wait for the steady state too
  bool ends_without_rest = false;  ///< if that wait is given up, the wait for the recovery is too
  bool proves_subjects = true;  ///< it has a proving period
};

inline RunCourse course_of(const Scenario& scenario) {
  if (!scenario.trial) return {};
  const bool has_only_steps = is_trial_of_steps(scenario);
  return {.scrapes_metrics = !has_only_steps,
          .rests_unrecovered = has_only_steps && has_rests(scenario),
          .ends_without_rest = true,
          .proves_subjects = false};
}

}  // namespace skidpad::scenario
