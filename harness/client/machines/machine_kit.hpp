/// @file machine_kit.hpp
/// Makes machines for seats that were not planned when the cluster was made. The kit has their units and keys. What they run is copied from
/// a running machine, so a release or a flag that has changed since then carries over.
#pragma once

#include "harness/client/kubernetes/cluster_topology.hpp"
#include "harness/client/machines/configuration.hpp"

namespace skidpad::client::machines {

/// The value of --etcd-servers for the seats that have a member.
std::string etcd_servers_of(const std::vector<TopologySeat>& seats);

/// What a machine runs, with variables in place of its own root and address.
Task<Result<std::vector<MachineFile>>> portable_programs(MachineProviderClient& provider, Machine peer);

class MachineKit {
 public:
  /// @param json  a MachineSpec for each role; those of the planes join etcd by themselves
  static Result<MachineKit> from_json(const Json& json);
  static Result<MachineKit> read(runtime::Disk& disk, const std::string& path);

  /// A machine with the seat's name. If the seat has a member, the machine joins etcd by itself.
  /// @param seats  all of the planes
  Task<Result<MachineSpec>> machine_for(Runtime& runtime, MachineProviderClient& provider, TopologySeat seat,
                                        std::vector<TopologySeat> seats) const;
  /// The certificates, and last the static pod, of a member that etcd already lists.
  Task<Result<std::vector<MachineFile>>> member_for(Runtime& runtime, MachineProviderClient& provider, TopologySeat seat,
                                                    std::string initial_cluster) const;

 private:
  std::map<std::string, MachineSpec> by_role_;
};

}  // namespace skidpad::client::machines
