/// @file object_undo.hpp
/// What a run does to objects outside its own namespace, on a cluster that outlives it, and how each change is taken back.
/// Promise: the undo is written down before the change, in an annotation of the run's Namespace, so that any machine finds it after the run
/// was killed. An undo does no harm when it is repeated or its change was never made, and leaves alone what somebody else has changed
/// since.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/node_settings.hpp"

namespace skidpad::cluster {

struct ExistingCluster;

struct ObjectUndo {
  std::string title;  ///< "cordon of Node worker-1"; a run has one undo of each title
  Json steps;
};

/// The setting gets its former value back, if it has one of ours.
ObjectUndo undo_of_setting(const std::string& node, const std::string& setting, const SettingValue& before,
                           const std::vector<SettingValue>& ours);

/// Who else may take care of a Node that was deleted.
enum class Replacements {
  none,  ///< its machine stays, and a real kubelet registers only when it starts: the Node is created again
  possible  ///< its machine may be gone by then
};
/// The Node gets back the labels and taints that its kubelet does not register it with.
ObjectUndo undo_of_deletion(const Json& node, Replacements replacements);

/// The object is deleted if it is the run's own: this marks it so. Null for a cluster that the run has made, which goes as a whole.
ObjectUndo undo_of_creation(const ExistingCluster* cluster, const client::ResourceType& type, Json& object);

/// The pod is deleted if it has failed, or is about to.
ObjectUndo undo_of_failure(const std::string& namespace_name, const std::string& pod, const std::string& uid);

/// The Deployment's pods call the API directly again, if they still use this proxy: see proxy_routing.hpp.
ObjectUndo undo_of_proxy_route(const Json& deployment, const std::string& proxy);

/// Before the change. Does nothing without a cluster.
runtime::Task<runtime::Result<void>> write_down(client::KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo);
/// After the change was taken back: from now on the same change is somebody else's.
runtime::Task<runtime::Result<void>> strike_out(client::KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo);

/// Carries out all that are written down in this Namespace of a run; goes on after a failure, and reports the first.
/// @param undone  gets the titles of those that changed something
runtime::Task<runtime::Result<void>> undo_all(client::KubernetesClient& api, Json run_namespace, std::vector<std::string>& undone);

}  // namespace skidpad::cluster
