/// @file adopted_driver.hpp
/// The driver for a cluster that exists before and after the run. Its nodes are machines of an ordinary provider: NodeService, or the
/// provider of `skidpad up`.
/// Promise: tear_down() undoes what the run did, and compares each node and its Node object with their state before the run.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/driver/adopted/etcd_tunnels.hpp"
#include "harness/driver/adopted/node_changes.hpp"
#include "harness/driver/adopted/node_service.hpp"
#include "harness/driver/adopted/private_kubeconfig.hpp"
#include "harness/driver/driver.hpp"
#include "harness/driver/following_runtime.hpp"
#include "harness/runtime/real/file_descriptor.hpp"

namespace skidpad::driver::adopted {

Task<Result<SettingsOfNodes>> settings_of_nodes(client::KubernetesClient& api);

struct AdoptedDriverOptions {
  std::string name = "remote";       ///< as the run names it: remote or kind
  cluster::ExistingCluster cluster;
  std::string kubeconfig;             ///< from the inventory, for the administrator's command
  std::string context;                ///< the only context that the command gets
  std::vector<std::string> upgrade;   ///< the administrator's upgrade command; empty = none
  std::vector<std::string> rollback;
  runtime::FileDescriptor home_network;  ///< the network that the administrator uses, if this program has entered the cluster's
  std::vector<std::string> limits;
  std::vector<machines::InventoryNode> nodes;             ///< nodes to compare after the run; empty if the machines are skidpad's own
  std::map<std::string, machines::NodeSnapshot> before;   ///< by node
  machines::NodeBackendOptions backend;                   ///< for that comparison
  SettingsOfNodes settings_before;
  EtcdTunnels etcd_tunnels;
  std::unique_ptr<PrivateKubeconfig> for_machines;  ///< for the commands that create and delete machines
  client::machines::MachineProviderClientOptions user_access;
  std::string host_gateway;
  std::string why_writes_survive;  ///< on machines of `skidpad up`: see process::SupervisorState
};

class AdoptedDriver final : public Driver {
 public:
  /// @param nodes  null if another process runs the provider
  AdoptedDriver(std::unique_ptr<runtime::RealRuntime> runtime, std::unique_ptr<NodeService> nodes,
                client::machines::MachineProviderClientOptions provider, AdoptedDriverOptions options);

  std::string name() const override { return options_.name; }
  enum class Nodes {
    machines,
    containers
  };
  static Prospect prospect(Capability capability, Nodes nodes);
  std::string lacks(Capability capability) const override;
  std::vector<std::string> limits() const override { return options_.limits; }
  runtime::Runtime& runtime() override { return following_; }
  void follow(const std::string& planned_address, const std::string& address_now) override {
    following_.follow_replacement(planned_address, address_now);
  }
  MachineProviderClient& machines() override { return *machines_; }
  client::machines::MachineProviderClientOptions user_access() const override { return options_.user_access; }
  std::string host_gateway() const override { return options_.host_gateway; }
  void prepare(cluster::ClusterSpec&) const override {}
  const cluster::ExistingCluster* existing() const override { return &options_.cluster; }
  void keep_logs_in(const std::string& directory) override { log_directory_ = directory; }
  Task<Result<void>> install_controllers(const cluster::ClusterSpec& wanted) override;
  Task<Result<void>> upgrade(ReleaseChange change) override;
  Task<Result<std::unique_ptr<runtime::StandardStreams>>> shell_in_container(std::string node, std::string id) override;
  void run(Task<void> task) override { runtime_->run_until_complete(std::move(task)); }
  Task<Leftovers> tear_down() override;

 private:
  Task<std::set<std::string>> give_up_replaced_nodes(client::KubernetesClient& api);
  Task<Result<void>> switch_on_all(std::set<std::string> except);
  void follow_machines(const std::vector<client::machines::Machine>& machines);
  Task<Result<NodeChanges>> compare_nodes();
  Task<Result<std::vector<std::string>>> compare_node_objects(client::KubernetesClient& api);

  std::unique_ptr<runtime::RealRuntime> runtime_;
  FollowingRuntime following_{*runtime_};
  std::unique_ptr<NodeService> nodes_;
  std::unique_ptr<MachineProviderClient> machines_;
  AdoptedDriverOptions options_;
  std::string log_directory_;
  std::set<std::string> deleted_;  ///< machines
  bool is_upgraded_ = false;  ///< the upgrade has changed the distribution's own files on the nodes
};

}  // namespace skidpad::driver::adopted
