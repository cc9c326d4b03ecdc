/// @file node_supply.hpp
/// Creates and deletes the machines of an existing cluster, by the commands that its inventory names.
/// Promise: a machine that has not joined when the run ends or is killed is deleted again. One that has joined stays, and is in the ledger.
#pragma once

#include "harness/machines/machine_ledger.hpp"
#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

/// The value of the provider's label `role` for the node: "control-plane", "etcd" or "worker".
std::string machine_role(const InventoryNode& node);

class NodeSupply {
 public:
  /// @param host, guardian  those of this machine; all arguments must outlive this object
  NodeSupply(runtime::Runtime& runtime, NodeAccess& host, NodeGuardian& guardian, const NodeBackendOptions& options)
      : runtime_(runtime), host_(host), guardian_(guardian), options_(options), ledger_(runtime.disk(), options.state_directory) {}

  bool has_commands() const { return !options_.machines.create.empty(); }
  const std::set<std::string>& created() const { return created_; }
  /// Returns when the machine exists. It then joins in the background, as a booting machine does.
  Task<Result<InventoryNode>> create(std::string name, std::string role);
  /// Fails with `forbidden` beyond `deleted_max`, whoever the caller is.
  Task<Result<void>> remove(InventoryNode node);
  /// Gives machines that are still joining a little time, and then stops them.
  Task<void> finish();

 private:
  std::string script(std::vector<std::string> command, const std::string& name, const std::string& role,
                     const std::string& kubeconfig) const;
  Task<Result<void>> run(std::string key, std::string script);
  Task<void> join(std::string name, std::string role, Json node);

  runtime::Runtime& runtime_;
  NodeAccess& host_;
  NodeGuardian& guardian_;
  const NodeBackendOptions& options_;
  MachineLedger ledger_;
  std::set<std::string> created_, joining_;
  std::set<std::string> deleted_;  ///< only machines that existed before the run
  runtime::StopState never_stopped_;
  std::map<std::string, std::unique_ptr<runtime::TaskGroup>> joins_;
};

}  // namespace skidpad::machines
