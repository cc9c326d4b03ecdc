/// @file survey.hpp
/// Reads a service out of API objects: its members, its scale, and which members are in recovery. Pure.
#pragma once

#include "controllers/common/health/protocol.hpp"
#include "controllers/health_checker/service.hpp"
#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers::health_checker {

using client::ObjectPointer;

inline constexpr char system_namespace[] = "kube-system";
inline const client::ResourceType etcd_clusters{"etcd.database.coreos.com", "v1beta2", "etcdclusters", "EtcdCluster",
                                                client::Scope::namespaced};

/// The objects that matter to the checks of one namespace.
struct NamespaceView {
  std::vector<ObjectPointer> checks;
  std::vector<ObjectPointer> pods;
  std::map<std::string, ObjectPointer> nodes;
  std::map<std::string, ObjectPointer> workloads;  ///< by "Deployment/web"; also StatefulSets, DaemonSets and EtcdClusters
  std::string joining_node;                        ///< the node that the control-plane healer is adding
};

/// "Deployment/web", or "Pod/NAME" for a bare one. The static pods of one manifest are "StaticPod/etcd".
std::string workload_of(const Json& pod);
bool is_managed_etcd_member(const Json& pod);
health::ProbeSettings probe_of(const health::Spec& spec);
/// Why everything on the Node must be left alone, or "". The other bundled controllers have their own deadlines for their work.
std::string recovery_of_node(const Json& node, const NamespaceView& view, Moment& moment);
/// The InternalIP.
std::string address_of(const Json& node);

/// The result lacks the agents' opinions. A refused check has `status.refusal`, and no subjects unless it can go on watching them.
Service survey(const Json& check, const NamespaceView& view, Moment& moment);
/// The other checks that may share a member with this one, or with a check that does.
std::vector<ObjectPointer> checks_near(const Json& check, const NamespaceView& view);
/// Whether its members are checked, and their states follow the reports.
inline bool is_watched(const Service& service) { return !service.status.refusal || !service.subjects.empty(); }

}  // namespace skidpad::controllers::health_checker
