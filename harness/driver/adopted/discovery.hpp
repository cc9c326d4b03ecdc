/// @file discovery.hpp
/// A first inventory of a cluster, from its API alone: what a person reviews before anything is broken.
/// Promise: reads only. How nodes are reached is a proposal: nobody has tried it yet.
#pragma once

#include "harness/driver/adopted/cluster_facts.hpp"
#include "harness/machines/inventory.hpp"

namespace skidpad::driver::adopted {

struct DiscoveryOptions {
  std::string kubeconfig;        ///< absolute
  std::string context;           ///< "" = the current one
  std::string name;              ///< of the cluster; "" = as the kubeconfig has it
  machines::SshAccess ssh;       ///< for every node that is not a container; `host` is the node's address
  bool is_api_only = false;      ///< no node gets an access method
  /// How long to wait until each control-plane node shows its etcd. A kubelet creates the mirror pod some seconds after its node has
  /// joined.
  runtime::Duration etcd_patience{};
};

struct Discovery {
  machines::Inventory inventory;
  ClusterFacts facts;
};

/// Blocks the calling thread for as long as the API takes.
Result<Discovery> discover(const DiscoveryOptions& options);
/// Pure: how each node is reached, by its provider ID.
std::vector<machines::InventoryNode> inventory_nodes(const std::vector<NodeFacts>& nodes, const machines::SshAccess& ssh);

}  // namespace skidpad::driver::adopted
