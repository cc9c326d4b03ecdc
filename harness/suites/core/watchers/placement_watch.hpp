/// @file placement_watch.hpp
/// Follows on which nodes the pods of each plane run, and records what changes.
#pragma once

#include "harness/client/kubernetes/informer.hpp"
#include "harness/scenario/running/change_log.hpp"

namespace skidpad::scenario {

/// Derived from the pod's labels; "" for a pod of no plane, such as network pods and third-party pods in kube-system.
std::string plane_of_pod(const Json& pod);

/// Whether the pod's own spec may place it on other nodes than workers: it selects nodes by their role, or tolerates the taint of a role.
bool chooses_its_plane(const Json& pod);

class PlacementWatch {
 public:
  /// Both informers outlive it and have not started yet.
  PlacementWatch(runtime::Runtime& runtime, client::Informer& nodes, client::Informer& pods, history::Recorder& recorder,
                 runtime::Instant start);

  /// A pod of the user's belongs to no plane if it chooses its own, or is in kube-system.
  std::function<bool(const Json& pod)> is_users;

 private:
  void tell(const client::ObjectPointer& pod);
  void tell_gone(const client::ObjectPointer& pod);

  client::Informer& nodes_;
  client::Informer& pods_;
  std::map<std::string, std::int64_t> hosts_;  ///< by plane; counted again when a node has changed
  ChangeLog log_;
  std::set<std::string> scheduled_;  ///< UIDs of users' pods that were seen without a node; the others may have set nodeName
};

}  // namespace skidpad::scenario
