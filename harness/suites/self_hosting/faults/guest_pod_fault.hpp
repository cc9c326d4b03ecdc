/// @file guest_pod_fault.hpp
/// No fault, but its owner's wish: on each target a pod is bound to the node that asks for a checkpoint, with a Secret and a ConfigMap.
/// Promise: only pods guest-NODE in kube-system and the objects `guest` that they mount are made; heal() deletes the pods.
/// Witness: the store.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

/// @param optional_mounts  the pod could start without its Secret and its ConfigMap
std::unique_ptr<Fault> make_guest_pod(Scene scene, std::vector<TargetMachine> targets, bool optional_mounts);

}  // namespace skidpad::fault
