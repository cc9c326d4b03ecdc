/// @file local_containers.hpp
/// Recognizes nodes that are containers on this machine even though no provider ID says so, as with k3d, minikube or kubeadm in containers.
/// Promise: it only reads. An engine that is missing or does not answer counts as having no containers.
#pragma once

#include "harness/machines/inventory.hpp"

namespace skidpad::machines {

/// Replaces the SSH access of each node whose address and name are those of a running container. The name may be the container's host name.
runtime::Task<std::vector<InventoryNode>> with_local_containers(runtime::Runtime& runtime, std::vector<InventoryNode> nodes,
                                                                std::vector<std::string> engines);

}  // namespace skidpad::machines
