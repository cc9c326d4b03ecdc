/// @file component_pods.hpp
/// The pods of one program that a fault can reach through the API.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

struct Component {
  std::string namespace_name = "kube-system";
  /// As in the pods' label: "kube-apiserver", "node-healer". "" = all pods of the namespace except the client pod that sends probes.
  std::string program;
  std::vector<client::ObjectPointer> selected{};  ///< if not empty, these pods are used instead of the fields above
};

struct ComponentPod {
  std::string name, uid, etcd_key, namespace_name;
};

/// The component's pods on the targets, except static and terminating pods. not_found if there are none.
Task<Result<std::vector<ComponentPod>>> pods_of(Scene scene, Component component, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
