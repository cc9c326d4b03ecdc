/// @file object_undo.hpp
/// A run's changes to objects outside its own namespace, on a cluster that outlives the run, and how each change is undone.
/// Promise: the undo is recorded before the change, in an annotation of the run's Namespace, so any machine can find it after the run was
/// killed. An undo is harmless if it is repeated or its change was never made, and it keeps what somebody else has changed since.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/node_settings.hpp"

namespace skidpad::cluster {

struct ExistingCluster;

struct ObjectUndo {
  std::string title;  ///< "cordon of Node worker-1"; a run has one undo of each title
  Json steps;
};

/// The undo restores the setting's former value, if the current value is one of `ours`.
ObjectUndo undo_of_setting(const std::string& node, const std::string& setting, const SettingValue& before,
                           const std::vector<SettingValue>& ours);

/// Whether something else may replace a deleted Node.
enum class Replacements {
  none,  ///< the undo recreates the Node: its machine stays, and a real kubelet registers only at startup
  possible  ///< its machine may be gone by then
};
/// The undo restores the labels and taints that the kubelet does not set when it registers the Node.
ObjectUndo undo_of_deletion(const Json& node, Replacements replacements);

/// Marks `object` as the run's own. The undo deletes the object only if it has that mark.
/// @param cluster  null for a cluster that the run created, which is deleted as a whole
ObjectUndo undo_of_creation(const ExistingCluster* cluster, const client::ResourceType& type, Json& object);

/// The pod is deleted if it has failed, or is about to.
ObjectUndo undo_of_failure(const std::string& namespace_name, const std::string& pod, const std::string& uid);

/// The Deployment's pods call the API directly again, if they still use this proxy: see proxy_routing.hpp.
ObjectUndo undo_of_proxy_route(const Json& deployment, const std::string& proxy);

/// Records the undo. Call it before the change. Does nothing if `cluster` is null.
runtime::Task<runtime::Result<void>> write_down(client::KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo);
/// Removes the record. Call it after the change was undone: from then on, the same change counts as somebody else's.
runtime::Task<runtime::Result<void>> strike_out(client::KubernetesClient& api, const ExistingCluster* cluster, ObjectUndo undo);

/// Performs all undos recorded in this run's Namespace. Continues after a failure, and reports the first one.
/// @param undone  gets the titles of the undos that changed something
runtime::Task<runtime::Result<void>> undo_all(client::KubernetesClient& api, Json run_namespace, std::vector<std::string>& undone);

}  // namespace skidpad::cluster
