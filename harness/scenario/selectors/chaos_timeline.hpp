/// @file chaos_timeline.hpp
/// Lays out a Chaos Mesh object as faults in time: a single experiment, a Schedule or a Workflow.
#pragma once

#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// The faults as a scenario would write them, each but the first with `after`. Throws ScenarioError with the manifest's file and line.
/// @param duration  from the scenario, if it gives one: the duration of an experiment, or the time for which a Schedule or Workflow runs
std::vector<Json> translate_chaos(const Manifest& manifest, const std::optional<TimeSpan>& duration);

}  // namespace skidpad::scenario
