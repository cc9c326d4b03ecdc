/// @file pod_networks.hpp
/// A network namespace for each pod, routed through its node: the work of a CNI plugin.
/// A capability of real networks: `dynamic_cast<PodNetworks*>(&runtime.network())`.
/// Promise: a pod's network outlives the caller and ends with the machine's power. Its packets cross the node's link, without NAT.
#pragma once

#include "harness/runtime/network.hpp"

namespace skidpad::runtime {

/// The file to pass to setns(2). It exists as long as the pod's network does.
inline std::string pod_network_path(const std::string& address) { return "/run/netns/" + address; }

class PodNetworks {
 public:
  virtual ~PodNetworks() = default;
  /// Replaces an earlier network with that address. Fails with `unsupported` if the machine has no network of its own.
  virtual Result<void> add_pod_network(const std::string& address) = 0;
  virtual void remove_pod_network(const std::string& address) = 0;
  /// Connects to a port on the pod's localhost.
  virtual Result<std::unique_ptr<Connection>> connect_inside_pod(const std::string& address, std::uint16_t port) = 0;
};

}  // namespace skidpad::runtime
