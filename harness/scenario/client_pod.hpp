/// @file client_pod.hpp
/// The pod from which traffic and probes with `from: pod` ask their Service. The harness reaches it by a node port on its own node, and it
/// passes each question on. Promise: it stays on one node, which is outside the blast radius if any is.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/scenario/scenario.hpp"
#include "harness/cluster/client_pod_name.hpp"

namespace skidpad::scenario {

using cluster::client_pod_name;
using cluster::is_client_pod;

/// Where it carries connections to Services. Only the pod network reaches it.
inline constexpr std::uint16_t client_pod_tunnel_port = 8081;

/// What it may be asked for; without any there is no such pod.
std::vector<std::string> client_pod_arguments(const Scenario& scenario);

/// The Services of the workload that it has to ask by itself.
std::set<std::string> services_asked_from_pod(const Scenario& scenario);

/// All nodes, first those that no fault may touch. The pod runs on the first.
std::vector<const cluster::NodePlan*> safest_nodes_first(const cluster::ClusterPlan& plan, const BlastRadius& radius);

/// Its Deployment and its Service.
std::vector<Json> client_pod_objects(const std::vector<std::string>& arguments, const std::string& node, const history::Timers& timers,
                                     const std::string& namespace_name, const std::string& image);

/// What it is asked, so that it asks the Service for `path`.
std::string path_via_client_pod(const std::string& service, const std::string& path);

}  // namespace skidpad::scenario
