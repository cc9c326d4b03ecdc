/// @file node_service.hpp
/// The machine provider for existing clusters. It listens on loopback, with random tokens of its own, in a separate thread of this process,
/// so that slow connections to nodes do not delay the harness's probes and watches.
/// Promise: start() succeeds only if every node is reachable and usable. After finish(), every fault has been reverted or reported.
#pragma once

#include <future>
#include <thread>

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/driver/driver.hpp"
#include "harness/machines/node_backend.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::adopted {

/// Called in the service's thread, with its runtime.
using MakeNodeBackend = std::function<std::unique_ptr<machines::NodeBackend>(runtime::Runtime&)>;

/// For each missing capability, the reason and the first node that lacks it. All nodes have the capabilities that are not listed.
using Lacking = std::map<Capability, std::string>;

class NodeService {
 public:
  /// Blocks until the service is ready.
  /// @param nodes  must be running
  /// @param for_pods  an address of this machine at which it also serves controllers, never with the administrator's rights; "" = none
  static Result<std::unique_ptr<NodeService>> start(MakeNodeBackend make, std::vector<client::machines::MachineSpec> nodes,
                                                    std::string for_pods = "");
  ~NodeService();
  NodeService(const NodeService&) = delete;

  /// With the administrator's token.
  const client::machines::MachineProviderClientOptions& client_options() const { return client_; }
  /// With the user's token, which is "" if the service serves no pods.
  const client::machines::MachineProviderClientOptions& controller_options() const { return controllers_; }
  /// This token is also valid on loopback.
  const std::string& user_token() const { return user_token_; }
  const Lacking& lacking() const { return lacking_; }
  /// Ends the service and reverts every fault.
  /// @param clock  lets the caller's other tasks continue meanwhile
  /// @param replaced  nodes that the cluster has replaced by itself
  Task<Result<void>> finish(runtime::Clock& clock, std::set<std::string> replaced);
  /// Once finished: the machines that were created or reinstalled.
  const std::set<std::string>& installed() const { return installed_; }

 private:
  NodeService() = default;
  void serve(const MakeNodeBackend& make, const std::vector<client::machines::MachineSpec>& nodes, std::promise<Result<void>>& begun);

  client::machines::MachineProviderClientOptions client_;
  client::machines::MachineProviderClientOptions controllers_;
  std::string user_token_;
  Lacking lacking_;
  std::set<std::string> installed_;
  std::set<std::string> replaced_;
  std::function<void()> stop_;  ///< from any thread, while the service runs
  std::promise<Result<void>> ended_;
  std::future<Result<void>> end_ = ended_.get_future();
  std::thread thread_;
};

}  // namespace skidpad::driver::adopted
