/// @file addon_objects.hpp
/// API objects that add-ons have in common, and the complete set of objects for an ordinary controller.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

struct EtcdCredentials;

/// A controller that runs on the control plane.
struct ControllerPods {
  std::string name;                          ///< account, Deployment and label "app"; its files are in /etc/NAME
  std::string image;
  std::size_t replicas = 2;                  ///< one replica is the leader
  std::uint16_t metrics_port = 0;            ///< of /metrics and /readyz; 0: it has neither
  std::vector<std::string> command;          ///< may hold $(POD_NAME) and $(POD_IP)
  std::string working_directory;             ///< "" = the container's own
  std::map<std::string, std::string> environment;  ///< besides POD_NAME and POD_IP
  Json rules;                                ///< what it may do with the API, as in a ClusterRole
  Json own_namespace_rules;                  ///< additional permissions in kube-system, as in a Role
  std::map<std::string, std::string> files;  ///< beside kubeconfig.conf, with which it reaches the API
  bool secret_files = false;                 ///< a Secret holds them, not a ConfigMap
};
/// ServiceAccount, ClusterRole, its binding, the files, and the Deployment.
std::vector<Json> controller_objects(const ClusterPlan& plan, ControllerPods pods);

/// One entry of ControllerPods::rules.
Json access_rule(Json groups, Json resources, Json verbs);
void add_leader_election(std::vector<std::string>& command, const history::Timers& timers);
/// The flags of an etcd client, with their files.
void give_etcd_access(ControllerPods& pods, const EtcdCredentials& etcd);

// The parts, for add-ons of another shape. All are in kube-system.

Json service_account(const std::string& name);
Json service_account_binding(const std::string& name, const std::string& role);
/// A kubeconfig that reaches the API through the node's own balancer, with the pod's token. ca.crt and token are in the same folder.
std::string in_cluster_kubeconfig(const ClusterPlan& plan);
/// The volume "config". Its first source, `source`, holds that kubeconfig.
Json credentials_volume(Json source);
/// The PodSpec of a program with `replicas` pods on the control plane. The caller adds volumes and the ServiceAccount. If there are enough
/// nodes, including a spare for a rolling update, no two pods share a node, so that losing one node does not stop them all.
/// @param app  value of the pods' label "app"
Json control_plane_pod(const ClusterPlan& plan, const std::string& app, std::size_t replicas, Json container);
Json deployment(const std::string& app, std::size_t replicas, Json pod_spec);

}  // namespace skidpad::cluster
