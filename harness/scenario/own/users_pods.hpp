/// @file users_pods.hpp
/// Distinguishes the pods that users bring from those of the cluster and of the scenario's `workload`.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Whether the scenario installs or applies objects, or names Deployments as its controllers.
bool brings_applications(const Scenario& scenario);

/// The workload's namespace, and all namespaces that objects were installed into.
std::set<std::string> judged_namespaces(const RunContext& run);

bool is_users_pod(const RunContext& run, const Json& pod);

}  // namespace skidpad::scenario
