/// @file attached_volumes.hpp
/// The provisioned volumes that pods of this node use.
/// Promise: a volume is in the Node's status.volumesInUse before a container gets it, and until the containers have ended.
#pragma once

#include <set>

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::fakes::kubelet {

class AttachedVolumes {
 public:
  /// @param directory  where all nodes see the volumes; "" if the cluster has none
  AttachedVolumes(client::KubernetesClient* client, std::string node_name, std::string directory)
      : client_(client), node_name_(std::move(node_name)), directory_(std::move(directory)) {}
  /// Keeps the Node's status up to date, until stopped.
  runtime::Task<void> run();
  void node_seen(const Json& node);

  /// Notes which of a pod's volumes are provisioned ones. @param paths  on the node, by volume name
  void hold(const std::string& pod_uid, const std::map<std::string, std::string>& paths);
  /// Whether all of the pod's provisioned volumes are reported as in use and attached to this node.
  runtime::Task<bool> are_attached(std::string pod_uid);
  /// From now on, a power cut of this node affects the pod's volumes.
  void mount(const std::string& pod_uid);
  void release(const std::string& pod_uid);

 private:
  runtime::Task<runtime::Result<void>> report();
  void mark_use();

  client::KubernetesClient* client_;
  std::string node_name_;
  std::string directory_;
  std::map<std::string, std::set<std::string>> handles_;  ///< by pod UID
  std::set<std::string> mounted_;                         ///< UIDs of the pods whose volumes are mounted
  Json reported_ = Json::array();
  runtime::Mutex reporting_;
  runtime::Event changed_;
};

}  // namespace skidpad::fakes::kubelet
