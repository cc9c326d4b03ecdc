/// @file node_service.hpp
/// The machine provider of clusters that were there already: on loopback, in a thread of this process, with tokens drawn for it.
/// Nodes are asked over connections that take their time; probes and watches in the harness' own thread do not wait for them.
/// Promise: every node was reached, and found to be usable, before start() returns it. Once finished, every fault is taken back or told of.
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

/// Why the nodes lack a capability, with the first node that does; those that are not named, all have.
using Lacking = std::map<Capability, std::string>;

class NodeService {
 public:
  /// Blocks until it serves. @param nodes  they run.
  /// @param for_pods  an address of this machine at which it also serves controllers, who never get the administrator's rights; "" = none
  static Result<std::unique_ptr<NodeService>> start(MakeNodeBackend make, std::vector<client::machines::MachineSpec> nodes,
                                                    std::string for_pods = "");
  ~NodeService();
  NodeService(const NodeService&) = delete;

  /// With the administrator's token.
  const client::machines::MachineProviderClientOptions& client_options() const { return client_; }
  /// With the user's token; that is "" where it serves no pods.
  const client::machines::MachineProviderClientOptions& controller_options() const { return controllers_; }
  /// Also good on loopback.
  const std::string& user_token() const { return user_token_; }
  const Lacking& lacking() const { return lacking_; }
  /// Ends the service and takes every fault back. @param clock  lets the caller's other tasks go on meanwhile
  /// @param replaced  nodes whose machines are the cluster's own matter by now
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
