#include "controllers/catalog/rollout/observation.hpp"

#include <algorithm>

#include "harness/catalog/blueprint_objects.hpp"
#include "harness/client/machines/template_flags.hpp"

namespace skidpad::controllers::catalog {
namespace {

using runtime::integer_at;
using runtime::text_at;

/// The same limit as in the version operator.
constexpr std::int64_t instance_restarts_max = 4;

std::string trouble_with_health(const Part& part, const ObservedCluster& cluster, const PartInstance& instance, const Json& containers) {
  const std::string& check = part.gate_on(cluster.find("Node", instance.node)).check;
  return check.empty() ? "" : why_not_healthy(cluster.find("HealthCheck", check), instance.name, instance.uid, containers);
}

PartInstance instance_of_pod(const Part& part, const ObservedCluster& cluster, const Json& pod) {
  PartInstance instance{.name = client::name_of(pod), .uid = client::uid_of(pod), .node = text_at(pod, {"spec", "nodeName"})};
  instance.is_new = is_pod_of_version(pod, part);
  instance.is_lost = !instance.node.empty() && !client::is_node_ready(cluster.find("Node", instance.node));
  instance.is_ready = client::is_pod_ready(pod) && !instance.is_lost;
  const Json& containers = runtime::list_at(pod, {"status", "containerStatuses"});
  instance.trouble = instance.is_ready ? trouble_with_health(part, cluster, instance, containers) : "is not Ready";
  for (const Json& container : containers) {
    if (runtime::find(container, {"state"}).contains("running")) continue;
    instance.keeps_crashing = integer_at(container, {"restartCount"}) > instance_restarts_max;
    instance.trouble = integer_at(container, {"restartCount"}) > 0
                           ? "keeps restarting"
                           : "does not run (" + text_at(container, {"state", "waiting", "reason"}, "ended") + ")";
  }
  if (instance.node.empty()) instance.trouble = "is not scheduled";
  if (instance.is_lost) instance.trouble = "is on " + instance.node + ", a node that is not Ready";
  return instance;
}

ObservedPart observed_kubelets(const Part& part, const ObservedCluster& cluster) {
  ObservedPart observation;
  for (const auto& [name, kubelet] : cluster.kubelets) {
    const Json& node = cluster.find("Node", name);
    PartInstance instance{.name = name, .node = name, .is_new = kubelet.flags == part.gate_on(node).flags, .is_lost = kubelet.is_off};
    instance.is_ready = client::is_node_ready(node) && kubelet.has_reported && !kubelet.is_off;
    instance.trouble = instance.is_ready ? trouble_with_health(part, cluster, instance, nullptr) : "does not report as Ready";
    observation.instances.push_back(std::move(instance));
  }
  // Workers come first: a kubelet that does not start does less harm there.
  std::ranges::stable_partition(observation.instances, [&](const PartInstance& instance) {
    return selects_labels(part.gates.front().nodes, cluster.find("Node", instance.node));
  });
  return observation;
}

bool is_pod_of_part(const Json& pod, const Part& part, const Json& workload) {
  if (workload.is_null()) {
    return part.is_component && text_at(client::labels_of(pod), {"component"}) == part.name &&
           client::annotations_of(pod).contains("kubernetes.io/config.mirror");
  }
  const char* const owner = text_at(workload, {"kind"}) == "Deployment" ? "ReplicaSet" : "DaemonSet";
  return text_at(client::controller_of(pod), {"kind"}) == owner && selects_labels(runtime::find(workload, {"spec", "selector"}), pod);
}

}  // namespace

const Json& ObservedCluster::find(const std::string& kind, const std::string& name) const {
  static const Json none;
  return objects.contains(kind) && objects.at(kind).contains(name) ? *objects.at(kind).at(name) : none;
}

std::vector<client::ObjectPointer> ObservedCluster::all(const std::string& kind) const {
  std::vector<client::ObjectPointer> found;
  if (!objects.contains(kind)) return found;
  for (const auto& [name, object] : objects.at(kind)) found.push_back(object);
  return found;
}

std::vector<std::string> ObservedCluster::nodes_of(templates::Plane plane) const {
  std::vector<std::string> names;
  for (const client::ObjectPointer& node : all("Node")) {
    if (client::labels_of(*node).contains(role_label_of(plane))) names.push_back(client::name_of(*node));
  }
  return names;
}

std::size_t ObservedPart::new_count() const { return static_cast<std::size_t>(std::ranges::count(instances, true, &PartInstance::is_new)); }

bool is_observed(const Json& object) {
  return integer_at(object, {"status", "observedGeneration"}) >= integer_at(object, {"metadata", "generation"});
}

bool is_pod_of_version(const Json& pod, const Part& part) {
  if (part.is_component) return client::machines::template_flags_of(pod) == part.gates.front().flags;
  return client::annotation(pod, templates::service_digest_annotation) ==
         client::annotation(runtime::find(part.workload(), {"spec", "template"}), templates::service_digest_annotation);
}

ObservedPart observation_of(const Part& part, const ObservedCluster& cluster) {
  if (part.name == "kubelet") return observed_kubelets(part, cluster);
  ObservedPart observation;
  if (part.name == "etcd") observation.wanted = cluster.nodes_of(templates::Plane::etcd).size();
  if (part.name == "kube-apiserver") observation.wanted = cluster.nodes_of(templates::Plane::orchestration).size();
  for (const std::string kind : {"Deployment", "DaemonSet"}) {
    if (cluster.find(kind, part.name).is_null() || (!part.is_component && part.object(kind).is_null())) continue;
    observation.workload = cluster.find(kind, part.name);
    observation.workload["kind"] = kind;
    observation.wanted =
        static_cast<std::size_t>(kind == "Deployment" ? integer_at(observation.workload, {"spec", "replicas"})
                                                      : integer_at(observation.workload, {"status", "desiredNumberScheduled"}));
  }
  for (const client::ObjectPointer& pod : cluster.all("Pod")) {
    if (client::is_pod_active(*pod) && is_pod_of_part(*pod, part, observation.workload)) {
      observation.instances.push_back(instance_of_pod(part, cluster, *pod));
    }
  }
  return observation;
}

}  // namespace skidpad::controllers::catalog
