/// @file planned_objects.hpp
/// What checks on objects mean for a scenario's defaults and for the expectations of its run.
#pragma once

#include "harness/history/record.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Whether the scenario installs, applies or checks objects, or names controllers by their Deployments.
bool is_about_objects(const Scenario& scenario);

/// Whether the scenario checks objects while it loses workers permanently, and names no controller that could bring the workers back.
/// `nodes_ready` then has no default.
bool asks_objects_to_outlive_workers(const Scenario& scenario);

void add_object_expectations(const Scenario& scenario, history::Expectations& expectations);

}  // namespace skidpad::scenario
