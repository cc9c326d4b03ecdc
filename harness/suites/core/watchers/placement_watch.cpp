#include "harness/suites/core/watchers/placement_watch.hpp"

#include "harness/cluster/addon.hpp"
#include "harness/scenario/running/client_pod.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {
namespace {

using client::ObjectPointer;
using runtime::text_at;

/// A Node without any role takes ordinary pods.
std::vector<std::string> planes_of(const Json& node) {
  std::vector<std::string> planes;
  for (const char* plane : {"control-plane", "etcd", "worker"}) {
    if (client::labels_of(node).contains(std::string("node-role.kubernetes.io/") + plane)) planes.push_back(plane);
  }
  if (planes.empty()) planes.push_back("worker");
  return planes;
}

/// The node's planes, including those for which the cluster has no label. kubeadm labels only the control plane: etcd runs there too, and
/// so do ordinary pods unless a taint keeps them away.
std::vector<std::string> planes_among(const client::Informer& nodes, const Json& node) {
  std::vector<std::string> planes = planes_of(node);
  const auto is_among = [&planes](const char* plane) { return std::find(planes.begin(), planes.end(), plane) != planes.end(); };
  const auto is_labelled = [&nodes](const std::string& plane) {
    const auto& all = nodes.store().objects();
    return std::any_of(all.begin(), all.end(), [&plane](const auto& entry) {
      return client::labels_of(*entry.second).contains("node-role.kubernetes.io/" + plane);
    });
  };
  const Json& taints = runtime::list_at(node, {"spec", "taints"});
  const bool tainted = std::any_of(taints.begin(), taints.end(),
                                   [](const Json& taint) { return text_at(taint, {"key"}).starts_with("node-role.kubernetes.io/"); });
  if (is_among("control-plane") && !is_among("etcd") && !is_labelled("etcd")) planes.push_back("etcd");
  if (!is_among("worker") && !tainted && !is_labelled("worker")) planes.push_back("worker");
  return planes;
}

}  // namespace

std::string plane_of_pod(const Json& pod) {
  if (is_client_pod(pod)) return "";
  const Json& labels = client::labels_of(pod);
  if (client::namespace_of(pod) != "kube-system" || labels.contains("etcd_cluster")) return "worker";
  const std::string component = text_at(labels, {"component"});
  if (component.starts_with("etcd") || component == "bootstrap-etcd") return "etcd";
  // In existing clusters, whose control plane may have no nodes, our controllers only prefer control-plane nodes.
  const bool may_be_anywhere =
      !runtime::list_at(pod, {"spec", "affinity", "nodeAffinity", "preferredDuringSchedulingIgnoredDuringExecution"}).empty();
  const cluster::Addon* const addon = cluster::find_addon(text_at(labels, {"app"}));
  const bool controller = addon != nullptr && !may_be_anywhere && !addon->runs_on_workers;
  return text_at(labels, {"tier"}) == "control-plane" || controller ? "control-plane" : "";
}

bool chooses_its_plane(const Json& pod) {
  const auto opens_a_plane = [](const Json& toleration) {
    return text_at(toleration, {"key"}).empty() || text_at(toleration, {"key"}).starts_with("node-role.kubernetes.io/");
  };
  const Json& tolerations = runtime::list_at(pod, {"spec", "tolerations"});
  const std::string selection =
      runtime::find(pod, {"spec", "nodeSelector"}).dump() + runtime::find(pod, {"spec", "affinity", "nodeAffinity"}).dump();
  return std::any_of(tolerations.begin(), tolerations.end(), opens_a_plane) ||
         selection.find("node-role.kubernetes.io/") != std::string::npos;
}

PlacementWatch::PlacementWatch(runtime::Runtime& runtime, client::Informer& nodes, client::Informer& pods, history::Recorder& recorder,
                               runtime::Instant start)
    : nodes_(nodes), pods_(pods), log_(runtime, recorder, start) {
  client::InformerHandler pod_handler;
  pod_handler.added = [this](const ObjectPointer& pod) { tell(pod); };
  pod_handler.updated = [this](const ObjectPointer&, const ObjectPointer& pod) { tell(pod); };
  pod_handler.deleted = [this](const ObjectPointer& pod) { tell_gone(pod); };
  pods.add_handler(std::move(pod_handler));
  const auto tell_all = [this] {
    for (const auto& [key, pod] : pods_.store().objects()) tell(pod);
  };
  nodes.add_handler(client::on_any_change([this](const ObjectPointer&) { hosts_.clear(); }));
  client::InformerHandler node_handler;
  node_handler.added = [tell_all](const ObjectPointer&) { tell_all(); };
  node_handler.updated = [tell_all](const ObjectPointer& before, const ObjectPointer& node) {
    if (planes_of(*before) != planes_of(*node)) tell_all();
  };
  nodes.add_handler(std::move(node_handler));
}

void PlacementWatch::tell(const ObjectPointer& pod) {
  const std::string plane = plane_of_pod(*pod), name = text_at(*pod, {"spec", "nodeName"});
  if (plane.empty()) return;
  if (is_users && is_users(*pod)) {
    if (name.empty()) scheduled_.insert(client::uid_of(*pod));
    if (!scheduled_.contains(client::uid_of(*pod)) || client::namespace_of(*pod) == "kube-system" || chooses_its_plane(*pod)) {
      return tell_gone(pod);
    }
  }
  suites::core::Placement seen{.plane = plane, .node = name};
  if (name.empty()) {
    const auto& nodes = nodes_.store().objects();
    const auto [hosts, is_new] = hosts_.try_emplace(plane);
    if (is_new) {
      hosts->second = std::count_if(nodes.begin(), nodes.end(), [this, &plane](const auto& entry) {
        const auto planes = planes_among(nodes_, *entry.second);
        return std::find(planes.begin(), planes.end(), plane) != planes.end();
      });
    }
    seen.hosts = hosts->second;
    seen.reason = text_at(client::condition_of(*pod, "PodScheduled"), {"message"});
  } else {
    const ObjectPointer node = nodes_.store().find(name);
    if (!node) return;  // recorded when the Node appears, or the pod is deleted with its Node
    seen.node_planes = planes_among(nodes_, *node);
  }
  log_.tell(client::key_of(*pod), std::move(seen));
}

void PlacementWatch::tell_gone(const ObjectPointer& pod) {
  if (log_.has_told<suites::core::Placement>(client::key_of(*pod))) log_.tell(client::key_of(*pod), suites::core::Placement{.gone = true});
}

}  // namespace skidpad::scenario
