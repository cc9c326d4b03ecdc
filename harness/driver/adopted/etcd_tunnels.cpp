#include "harness/driver/adopted/etcd_tunnels.hpp"

namespace skidpad::driver::adopted {

runtime::Task<runtime::Result<EtcdTunnels>> open_etcd_tunnels(runtime::RealRuntime& runtime, std::vector<machines::InventoryNode> nodes,
                                                              std::string state_directory) {
  constexpr std::uint16_t grpc_port = 2379, http_port = 2382;
  std::erase_if(nodes, [](const machines::InventoryNode& node) {
    return std::find(node.roles.begin(), node.roles.end(), "etcd") == node.roles.end();
  });
  EtcdTunnels tunnels;
  for (const machines::InventoryNode& node : nodes) {
    CO_TRY(auto tunnel, co_await machines::NodeTunnel::open(runtime, node, http_port, state_directory));
    tunnels.push_back(std::move(tunnel));
  }
  for (std::size_t i = 0; i < nodes.size(); ++i) runtime.network().redirect({nodes[i].address, grpc_port}, tunnels[i]->entrance());
  co_return tunnels;
}

}  // namespace skidpad::driver::adopted
