/// @file component_pods.hpp
/// The pods of one program that a fault can reach through the API.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

struct Component {
  std::string namespace_name = "kube-system";
  /// As the pods' label says: "kube-apiserver", "node-healer"; "" for all pods of the namespace but the one that probes come from.
  std::string program;
  std::vector<client::ObjectPointer> selected{};  ///< if there are any, these in place of the above
};

struct ComponentPod {
  std::string name, uid, etcd_key, namespace_name;
};

/// Those on the targets that the API owns, so no static ones, and that have not begun to end. not_found if there is none.
Task<Result<std::vector<ComponentPod>>> pods_of(Scene scene, Component component, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
