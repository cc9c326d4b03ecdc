/// @file etcd_tunnels.hpp
/// k3s and RKE2 serve only gRPC on etcd's port 2379. The HTTP API, which skidpad speaks, is on port 2382 of each node's loopback device.
#pragma once

#include "harness/machines/node_tunnel.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::adopted {

/// Must be destroyed before their runtime.
using EtcdTunnels = std::vector<std::unique_ptr<machines::NodeTunnel>>;

/// From then on, the runtime's connections to port 2379 of the etcd nodes reach the HTTP API. TLS stays end to end.
runtime::Task<runtime::Result<EtcdTunnels>> open_etcd_tunnels(runtime::RealRuntime& runtime, std::vector<machines::InventoryNode> nodes,
                                                              std::string state_directory);

}  // namespace skidpad::driver::adopted
