/// @file machine_kit.hpp
/// Builds machines for slots that were not planned when the cluster was created. The kit holds their units and keys. Their programs are
/// copied from a running machine, so a release or a flag that has changed since then carries over.
#pragma once

#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/client/machines/configuration.hpp"

namespace skidpad::client::machines {

/// The value of --etcd-servers for the slots that have an etcd member.
std::string etcd_servers_of(const std::vector<TopologySlot>& slots);

/// What a machine runs, with variables in place of its own root and address.
Task<Result<std::vector<MachineFile>>> portable_programs(MachineProviderClient& provider, Machine peer);

class MachineKit {
 public:
  /// @param json  a MachineSpec for each role; control-plane and etcd machines join etcd by themselves
  static Result<MachineKit> from_json(const Json& json);
  static Result<MachineKit> read(runtime::Disk& disk, const std::string& path);

  /// A machine with the slot's name. If the slot has an etcd member, the machine joins etcd by itself.
  /// @param seats  all control-plane and etcd slots
  Task<Result<MachineSpec>> machine_for(Runtime& runtime, MachineProviderClient& provider, TopologySlot slot,
                                        std::vector<TopologySlot> slots) const;
  /// The files for a member that etcd already lists: its certificates, followed by its static pod.
  Task<Result<std::vector<MachineFile>>> member_for(Runtime& runtime, MachineProviderClient& provider, TopologySlot slot,
                                                    std::string initial_cluster) const;

 private:
  std::map<std::string, MachineSpec> by_role_;
};

}  // namespace skidpad::client::machines
