/// @file client_pod.hpp
/// The pod from which traffic and probes with `from: pod` ask their Service. The harness reaches it by a node port on its own node, and it passes each
/// question on.
/// Promise: it stays on one node, which is outside the blast radius if any is.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/scenario/scenario.hpp"
#include "harness/cluster/client_pod_name.hpp"

namespace skidpad::scenario {

using cluster::client_pod_name;
using cluster::is_client_pod;

/// The Services that it has to ask; without any there is no such pod.
std::set<std::string> services_asked_from_pod(const Scenario& scenario);

/// All nodes, first those that no fault may touch. The pod runs on the first.
std::vector<const cluster::NodePlan*> safest_nodes_first(const cluster::ClusterPlan& plan, const BlastRadius& radius);

/// Its Deployment and its Service.
std::vector<Json> client_pod_objects(const std::set<std::string>& services, const std::string& node, const history::Timers& timers, const std::string& namespace_name, const std::string& image);

/// What it is asked, so that it asks the Service for `path`.
std::string path_via_client_pod(const std::string& service, const std::string& path);

}  // namespace skidpad::scenario
