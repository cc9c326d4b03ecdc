#include "harness/cluster/cluster_plan.hpp"

#include "harness/client/machines/address_plan.hpp"
#include "harness/client/machines/machine.hpp"
#include "harness/cluster/templated_cluster.hpp"

namespace skidpad::cluster {

std::span<const language::Word<TopologyType>> words(TopologyType) {
  static constexpr language::Word<TopologyType> all[] = {
      {TopologyType::standalone, "standalone", "one node plays every role"},
      {TopologyType::overlapping_planes, "overlapping-planes", "etcd members live on the control-plane nodes"},
      {TopologyType::separated_planes, "separated-planes", "every node plays one role"},
  };
  return all;
}

std::span<const language::Word<ReleaseFlaw>> words(ReleaseFlaw) {
  static constexpr language::Word<ReleaseFlaw> all[] = {
      {ReleaseFlaw::ends_at_start, "ends_at_start", "its kube-apiserver exits at once because of an unknown flag"},
      {ReleaseFlaw::never_ready, "never_ready", "its kube-apiserver runs, and never becomes Ready"},
      {ReleaseFlaw::errors_later, "errors_later", "its kube-apiserver returns errors, starting 20 s after it starts"},
      {ReleaseFlaw::half_speed, "half_speed", "its kube-apiserver works, but responds slowly"},
      {ReleaseFlaw::newer_storage, "newer_storage", "it stores objects so that older releases cannot read them"},
      {ReleaseFlaw::leaks_memory, "leaks_memory", "its kube-apiserver leaks memory, and is killed 20 s after each start"},
      {ReleaseFlaw::breaks_older_kubelets, "breaks_older_kubelets", "its kube-apiserver answers kubelets of older releases with errors"},
      {ReleaseFlaw::wrong_checksum, "wrong_checksum", "its kube-apiserver does not match the published checksum, and no kubelet starts it"},
  };
  return all;
}

bool ClusterSpec::is_foreign(const std::string& component) const {
  const auto found = components.find(component);
  return found != components.end() && found->second.foreign();
}

ComponentVersion ClusterSpec::version_of(const std::string& component) const {
  const auto found = components.find(component);
  const bool known = found != components.end() && !found->second.version.empty();
  auto version = parse_version(known ? found->second.version : component == "etcd" ? etcd_release : release);
  // A release may be any text that a user gives to ours; they take the flags of what they are modelled on.
  if (version) return std::move(version.value());
  return component == "etcd" ? ComponentVersion{3, 4, 23, "3.4.23"} : ComponentVersion{1, 32, 13, "v1.32.13"};
}

std::vector<const NodePlan*> ClusterPlan::etcd_nodes() const {
  std::vector<const NodePlan*> chosen;
  for (const NodePlan& node : nodes) {
    if (node.etcd) chosen.push_back(&node);
  }
  return chosen;
}

std::vector<const NodePlan*> ClusterPlan::control_plane_nodes() const {
  std::vector<const NodePlan*> chosen;
  for (const NodePlan& node : nodes) {
    if (node.control_plane) chosen.push_back(&node);
  }
  return chosen;
}

ClusterPlan plan_cluster(const ClusterSpec& spec) {
  ClusterPlan plan;
  const auto add = [&](std::string name) -> NodePlan& {
    NodePlan node;
    node.name = std::move(name);
    node.address = client::machines::machine_address(spec.address_prefix, plan.nodes.size());
    node.pod_cidr = client::machines::pod_cidr_of(node.address);
    return plan.nodes.emplace_back(std::move(node));
  };
  switch (spec.topology) {
    case TopologyType::standalone: {
      NodePlan& node = add("node-1");
      node.etcd = node.control_plane = node.worker = true;
      break;
    }
    case TopologyType::overlapping_planes:
      for (std::size_t i = 0; i < spec.control_plane_count; ++i) {
        NodePlan& node = add("control-plane-" + std::to_string(i + 1));
        node.control_plane = true;
        node.etcd = i < spec.etcd_count;
        // Without workers of their own the planes' hosts carry the workload too, as Rancher's overlapping planes do.
        node.worker = spec.worker_count == 0;
      }
      for (std::size_t i = spec.control_plane_count; i < spec.etcd_count; ++i) add("etcd-" + std::to_string(i + 1)).etcd = true;
      break;
    case TopologyType::separated_planes:
      for (std::size_t i = 0; i < spec.etcd_count; ++i) add("etcd-" + std::to_string(i + 1)).etcd = true;
      for (std::size_t i = 0; i < spec.control_plane_count; ++i) add("control-plane-" + std::to_string(i + 1)).control_plane = true;
      break;
  }
  for (std::size_t i = 0; i < spec.worker_count; ++i) {
    NodePlan& node = add("worker-" + std::to_string(i + 1));
    node.worker = true;
    if (spec.zone_count > 0) node.zone = "zone-" + std::to_string(i * spec.zone_count / spec.worker_count + 1);
  }
  if (spec.components.contains(real_kubelet_component)) {
    // A runtime serves one kubelet: a second one would end all pods that it does not know.
    const bool one_each = spec.container_runtime_endpoint.find("${NAME}") != std::string::npos;
    for (std::size_t i = plan.nodes.size() - spec.worker_count; i < plan.nodes.size(); ++i) plan.nodes[i].real_kubelet = one_each || plan.nodes[i].name == "worker-1";
  }
  for (NodePlan& node : plan.nodes) node.labels = template_labels_for(spec, node);
  if (spec.hollow_nodes > 0) plan.hollow.address = client::machines::machine_address(spec.address_prefix, plan.nodes.size());
  for (std::size_t i = 0; i < spec.hollow_nodes; ++i) plan.hollow.names.push_back("hollow-" + std::to_string(i + 1));
  return plan;
}

}  // namespace skidpad::cluster
