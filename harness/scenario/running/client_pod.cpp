#include "harness/scenario/running/client_pod.hpp"

#include <algorithm>

#include "harness/runtime/joined.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/running/targets.hpp"
#include "harness/scenario/planning/workload_objects.hpp"

namespace skidpad::scenario {

std::set<std::string> services_asked_from_pod(const Scenario& scenario) {
  std::set<std::string> services;
  for (const Traffic& traffic : scenario.workload.traffic) {
    if (traffic.from == Origin::pod) services.insert(traffic.service.value());
  }
  for (const Probe& probe : scenario.probes) {
    if (probe.from == Origin::pod && is_basic(scenario, probe)) services.insert(probe.service.value());
  }
  return services;
}

std::vector<std::string> client_pod_arguments(const Scenario& scenario) {
  std::map<std::string, std::set<std::string>> lists{{"--relay=", services_asked_from_pod(scenario)}};
  for (const Probe& probe : scenario.probes) {
    if (probe.kind == ProbeKind::dns) lists["--resolve="].insert(probe.host.value());
    if (probe.from == Origin::pod && !is_basic(scenario, probe)) lists["--tunnel="].insert(probe.service.value());
  }
  std::vector<std::string> arguments;
  for (const auto& [flag, names] : lists) {
    if (!names.empty()) arguments.push_back(flag + runtime::joined(names, ","));
  }
  return arguments;
}

std::vector<const cluster::NodePlan*> safest_nodes_first(const cluster::ClusterPlan& plan, const BlastRadius& radius) {
  std::vector<const cluster::NodePlan*> nodes;
  nodes.reserve(plan.nodes.size());
  for (const cluster::NodePlan& node : plan.nodes) {
    if (node.is_node) nodes.push_back(&node);
  }
  std::stable_partition(nodes.begin(), nodes.end(), [&radius](const cluster::NodePlan* node) {
    return std::none_of(radius.roles.begin(), radius.roles.end(), [node](Role role) { return plays(*node, role); });
  });
  return nodes;
}

std::vector<Json> client_pod_objects(const std::vector<std::string>& arguments, const std::string& node, const history::Timers& timers,
                                     const std::string& namespace_name, const std::string& image) {
  Workload alone;
  alone.deployments.push_back({.name = client_pod_name, .service = client_pod_name});
  std::vector<Json> objects = workload_objects(alone, timers, namespace_name, image, 0);
  Json& pod = objects.front()["spec"]["template"]["spec"];
  pod["nodeName"] = node;
  pod["tolerations"] = Json::array({{{"operator", "Exists"}}});
  pod["containers"][0]["args"] = arguments;
  return objects;
}

std::string path_via_client_pod(const std::string& service, const std::string& path) { return "/via/" + service + path; }

}  // namespace skidpad::scenario
