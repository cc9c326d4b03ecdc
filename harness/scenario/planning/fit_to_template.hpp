/// @file fit_to_template.hpp
/// Fits a scenario to the cluster that a template describes. The template gives etcd, the control plane and the planes; the scenario gives
/// the workers. Promise: no scenario runs on more members or API servers than the template has, and none of its expectations is dropped.
#pragma once

#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {

/// Whether the cluster is made from RunOptions::blueprint.
bool runs_template(const RunPlan& plan);

/// Before anything else is planned. On an existing cluster, the Blueprint is reduced to its release.
/// @return why the scenario does not apply to the template; "" if it does
std::string fit_to_template(RunPlan& plan, DriverName driver);

/// Call this once the plan has its cluster and its header.
void plan_template(RunPlan& plan);

/// Lines for --dry-run.
std::string describe_template(const RunPlan& plan);

/// A template may have what a scenario may not ask for, such as two etcd members. Defined in contradiction.cpp.
std::optional<Problem> find_contradiction_beside_topology(const Scenario& scenario, const std::function<Duration(Timer)>& timer_value);

}  // namespace skidpad::scenario
