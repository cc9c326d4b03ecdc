/// @file cluster_facts.hpp
/// What an existing cluster reports about itself: nodes and their roles, release, and timers in force.
/// Promise: only reads, and needs only read permissions. What could not be read is listed in `unread`, never silently guessed.
/// Sources: labels and taints of kubeadm, kind, RKE2 and k3s; flags of static pods, or of k3s servers; the kubelets' /configz.
#pragma once

#include <set>

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/timers.hpp"
#include "harness/machines/inventory.hpp"
#include "harness/runtime/version.hpp"

namespace skidpad::driver::adopted {

using runtime::Result;
using runtime::Task;

struct NodeFacts {
  std::string name;
  std::string address;      ///< InternalIP, version 4
  std::string pod_cidr;
  std::string provider_id;  ///< "kind://docker/lab/lab-worker"
  std::string zone;
  bool control_plane = false;
  bool etcd = false;
  bool worker = false;      ///< takes ordinary pods; a control-plane or etcd node only if no other node does
  bool ready = false;
  bool is_node = true;      ///< false: a host that only the inventory knows
  friend bool operator==(const NodeFacts&, const NodeFacts&) = default;
};

struct ClusterFacts {
  std::string uid;                      ///< of the Namespace kube-system
  std::string release;                  ///< "v1.33.12"
  std::vector<NodeFacts> nodes;         ///< in the order control plane, etcd, workers, then by name
  history::Timers timers;               ///< profile "cluster"
  std::uint16_t apiserver_port = 6443;
  std::set<std::string> apps;           ///< labels "app" of kube-system's pods: controllers of ours, if any
  std::string etcd_image;               ///< "" where etcd is no static pod
  std::vector<std::string> unread;      ///< one line each, for the report
  std::vector<std::string> untainted;   ///< the nodes of the control plane or of etcd that take ordinary pods
  bool kubelets_told = false;           ///< the kubelets have reported their timers
};

/// The value of "--NAME=VALUE" or "--NAME VALUE" in any container's command; none if it is not there.
std::optional<std::string> flag_of(const Json& pod, std::string_view name);
/// k3s runs a server's components in one process, and its Node lists their flags. Returns them as the static pods that kubeadm would have
/// created.
Json pods_of_k3s(const Json& nodes);
/// Whether a release is of "k3s" or "rke2": "v1.33.6+k3s1".
bool is_release_of(std::string_view distribution, std::string_view release);
/// Where a control-plane node keeps what a client of etcd needs.
struct EtcdFiles {
  std::string authority, certificate, key;
};
EtcdFiles etcd_files_of(std::string_view release, const machines::Distribution& told = {});
/// Nodes, from the lists of all Nodes and of kube-system's pods.
std::vector<NodeFacts> nodes_of(const Json& nodes, const Json& system_pods);
/// Stock timers of the release, changed by what the control plane's flags say.
history::Timers timers_of(const Json& system_pods, const runtime::Version& release);
/// Changes the timers to a kubelet's own, from its answer at /configz.
void apply_kubelet(const Json& configz, history::Timers& timers);
/// RestartSec of a systemd unit: "10" or "10s"; none if it does not say.
std::optional<runtime::Duration> restart_delay_of(const std::string& unit);

/// Adds the hosts that are not Nodes, and the port of their API servers.
void add_what_inventory_knows(const machines::Inventory& inventory, ClusterFacts& facts);

Task<Result<ClusterFacts>> look_at_cluster(client::KubernetesClient& api);

}  // namespace skidpad::driver::adopted
