#include "harness/scenario/planning/workload_registry.hpp"

#include <algorithm>
#include <set>

#include "harness/client/machines/shortage.hpp"

namespace skidpad::scenario {
namespace {

/// The host that container runtimes pull the image from, without its port.
std::string registry_host(const std::string& image) {
  const std::string first = image.substr(0, image.find('/'));
  const bool is_host = first != image && (first == "localhost" || first.find_first_of(".:") != std::string::npos);
  if (!is_host || first == "docker.io" || first == "index.docker.io") return "registry-1.docker.io";
  return first.substr(0, first.rfind(':'));
}

bool can_hide(const std::string& host, const cluster::ExistingCluster& cluster) {
  const auto is_there = [&host](const cluster::NodePlan& node) { return node.name == host || node.address == host; };
  return client::machines::is_host(host) && host != "localhost" && !host.starts_with("127.") &&
         std::ranges::none_of(cluster.assets.plan.nodes, is_there);
}

}  // namespace

std::string hide_workload_registry(Scenario& scenario, const cluster::ExistingCluster& cluster, Fit& fit) {
  std::set<std::string> hit;
  for (const Fault& fault : scenario.faults) {
    if (fault.process) hit.insert(*fault.process);
  }
  const std::string host = registry_host(cluster.workload_image);
  if (hit != std::set<std::string>{"workload"} || host == "registry.k8s.io") return "";
  for (Fault& fault : scenario.faults) {
    if (fault.kind->word != "registry_away" || fault.settings.text("registry") != "registry.k8s.io") continue;
    if (!can_hide(host, cluster)) {
      return "the scenario hides the registry of the workload's image, and " + host + " cannot be hidden from a node without other damage";
    }
    fault.settings.set("registry", host);
    fit.left_out.push_back("registry.k8s.io stays reachable: the workload's registry, " + host + ", is hidden instead");
  }
  return "";
}

}  // namespace skidpad::scenario
