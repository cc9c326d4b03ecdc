/// @file client_pod.hpp
/// The pod from which traffic and probes with `from: pod` call their Service. The harness reaches the pod through a node port on the pod's
/// node, and the pod forwards each request.
/// Promise: the pod stays on one node, which is outside the blast radius if any node is.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/scenario/scenario.hpp"
#include "harness/cluster/client_pod_name.hpp"

namespace skidpad::scenario {

using cluster::client_pod_name;
using cluster::is_client_pod;

/// The port on which the pod tunnels connections to Services. It is reachable only from the pod network.
inline constexpr std::uint16_t client_pod_tunnel_port = 8081;

/// The pod's arguments: the names that it may relay to, tunnel to or resolve. If there are none, the pod is not created.
std::vector<std::string> client_pod_arguments(const Scenario& scenario);

/// The Services of the workload to which the pod itself sends the requests.
std::set<std::string> services_asked_from_pod(const Scenario& scenario);

/// All nodes, first those that no fault may touch. The pod runs on the first.
std::vector<const cluster::NodePlan*> safest_nodes_first(const cluster::ClusterPlan& plan, const BlastRadius& radius);

/// The pod's Deployment and Service.
std::vector<Json> client_pod_objects(const std::vector<std::string>& arguments, const std::string& node, const history::Timers& timers,
                                     const std::string& namespace_name, const std::string& image);

/// The path to request from the pod, so that it requests `path` from the Service.
std::string path_via_client_pod(const std::string& service, const std::string& path);

}  // namespace skidpad::scenario
