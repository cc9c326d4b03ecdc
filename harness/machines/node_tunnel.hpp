/// @file node_tunnel.hpp
/// Forwards a loopback port of this machine to a loopback port of a node, over SSH or the container engine.
/// Promise: nothing is installed on the node, and sshd need not allow forwarding. Each connection has a relay there that ends with it, so
/// the tunnel outlives restarts of the server and the node. Needs on the node: socat, bash or nc.
#pragma once

#include "harness/machines/node_access.hpp"

namespace skidpad::machines {

class NodeTunnel {
 public:
  /// @param runtime  must outlive it
  static Task<Result<std::unique_ptr<NodeTunnel>>> open(runtime::Runtime& runtime, InventoryNode node, std::uint16_t port,
                                                        std::string state_directory);

  runtime::Endpoint entrance() const { return listener_->local(); }

 private:
  explicit NodeTunnel(runtime::Runtime& runtime) : runtime_(runtime), tasks_(never_stopped_) {}
  Task<void> accept();
  Task<void> forward(std::unique_ptr<runtime::Connection> client);

  runtime::Runtime& runtime_;
  std::unique_ptr<NodeAccess> access_;
  std::vector<std::string> relay_;
  std::unique_ptr<runtime::Listener> listener_;
  runtime::StopState never_stopped_;  ///< faults are undone through the tunnel after Ctrl-C too
  runtime::TaskGroup tasks_;
};

}  // namespace skidpad::machines
