/// @file observation.hpp
/// A snapshot of what a cluster runs, and the instances of a part in that snapshot. Pure.
#pragma once

#include <set>

#include "controllers/catalog/rollout/layout.hpp"

namespace skidpad::controllers::catalog {

struct ObservedKubelet {
  std::vector<std::string> flags;  ///< the template's flags, according to the machine provider
  bool is_off = false;
  bool has_reported = false;  ///< since it was first seen with these flags; its Node stays Ready for a while without a kubelet
};

struct ObservedCluster {
  ObservedCluster() {}
  /// Those in kube-system and cluster-scoped ones, by kind and name.
  std::map<std::string, std::map<std::string, client::ObjectPointer>> objects;
  std::map<std::string, ObservedKubelet> kubelets;                                 ///< by node

  /// Null if there is none.
  const Json& find(const std::string& kind, const std::string& name) const;
  const Json& find(const Json& manifest) const { return find(runtime::text_at(manifest, {"kind"}), client::name_of(manifest)); }
  std::vector<client::ObjectPointer> all(const std::string& kind) const;
  /// The names of the plane's nodes, in order.
  std::vector<std::string> nodes_of(templates::Plane plane) const;
};

/// A pod, or a kubelet.
struct PartInstance {
  std::string name, uid, node;
  bool is_new = false;  ///< it matches the version
  bool is_ready = false;
  bool is_lost = false;  ///< its node is down, which is not the version's fault
  bool keeps_crashing = false;
  std::string trouble;  ///< why it is not Ready and healthy: "is initializing by ..."
};

struct ObservedPart {
  Json workload;  ///< the Deployment or DaemonSet in the cluster; null for static pods and kubelets
  std::size_t wanted = 0;
  std::vector<PartInstance> instances;  ///< in the order in which they are replaced; without pods that are being deleted

  std::size_t new_count() const;
  bool has_old() const { return new_count() < instances.size(); }
};
ObservedPart observation_of(const Part& part, const ObservedCluster& cluster);

/// @param pod  a pod or a pod template
bool is_pod_of_version(const Json& pod, const Part& part);
/// Whether the status is about the present spec.
bool is_observed(const Json& object);

}  // namespace skidpad::controllers::catalog
