/// @file driver.hpp
/// A home for clusters: machines that can be made, broken and looked at. One interface over all homes.
/// Promise: what a driver cannot do is a capability it lacks, never a silent success.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/interactive.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::cluster {
struct ExistingCluster;
}

namespace skidpad::runtime::sim {
class World;
}

namespace skidpad::driver {

using client::machines::MachineProviderClient;
using runtime::Duration;
using runtime::Result;
using runtime::Task;

/// Anything a run made and did not take away again, by kind: {"processes": ["123 etcd"], "cgroups": []}.
struct Leftovers {
  Json found = Json::object();
  bool checked = false;
};

/// A component that cannot be run: its program ends again and again.
struct ComponentFailure {
  std::string headline;              ///< "kube-scheduler on control-plane-1 ends again and again, at last with exit code 1"
  std::vector<std::string> log_end;  ///< the last lines it wrote
};

enum class Capability {
  cut_links,
  lose_packets,       ///< some of a link's
  delay_packets,
  disorder_packets,   ///< they come twice, or are overtaken
  limit_bandwidth,
  pause_machines,
  lose_unsynced_writes,
  power_machines,     ///< switch off and on
  replace_machines,   ///< destroy, reinstall, make new ones
  signal_processes,
  fill_disks,
  fill_config_disks,  ///< where manifests, checkpoints and certificates lie
  slow_disks,
  break_volumes,      ///< those of claims
  set_clocks,         ///< each machine's wall clock by itself
  set_clocks_of_programs,
  skip_time,
  exchange_components,  ///< another program for a component that runs
  withhold_names,     ///< name servers that do not answer
  withhold_processors,
  withhold_memory,
  withhold_registry,  ///< of images
  stop_container_runtime,
  restore_quorum,     ///< of etcd, by the procedure of the cluster's distribution
  own_programs,       ///< pods run programs of the user's
  owner_upgrade,      ///< the owner's own way to another release
  separate_loopback,  ///< each machine has a 127.0.0.1 of its own: needed where several run the same servers on it
};

/// What can be said of a capability before anybody has looked at a host or a node.
struct Prospect {
  enum class Kind { yes, depends, no };
  Kind kind = Kind::yes;
  std::string why;  ///< why not, or on what it depends
};

enum class ReleaseChange { upgrade, rollback };

class Driver {
 public:
  virtual ~Driver() = default;
  /// "sim", "process"
  virtual std::string name() const = 0;
  /// Why the driver lacks it; "" if it has it.
  virtual std::string lacks(Capability capability) const = 0;
  /// What this home cannot show on this host, one line each, for the report.
  virtual std::vector<std::string> limits() const { return {}; }
  /// The clock, network and disk that the harness itself uses: probes, clients, recorder.
  virtual runtime::Runtime& runtime() = 0;
  /// A machine has come back with another address: the harness finds it there by the one that it was planned with.
  virtual void follow(const std::string& /*planned_address*/, const std::string& /*address_now*/) {}
  /// The harness's connections to an address that no machine has go to this machine, whose certificates need not name it.
  virtual void redirect(const std::string& /*alias*/, const std::string& /*address*/) {}
  /// Machines, links and processes, with the administrator's rights.
  virtual MachineProviderClient& machines() = 0;
  /// Of an existing cluster: the same with the rights of a controller, who cannot inject faults.
  virtual client::machines::MachineProviderClientOptions user_access() const { return {}; }
  /// Where this program has entered the cluster's network: the URL of a proxy into this machine's own. Otherwise "".
  virtual std::string host_gateway() const { return ""; }
  /// The cluster, where it was there before the run; null where the run makes one.
  virtual const cluster::ExistingCluster* existing() const { return nullptr; }
  /// Into an existing cluster, until tear_down(): those of `wanted` that it lacks. The run's namespace is there.
  virtual Task<Result<void>> install_controllers(const cluster::ClusterSpec& /*wanted*/) { co_return runtime::success(); }
  /// Null where programs are real processes.
  virtual runtime::sim::World* simulated_world() { return nullptr; }
  /// What a cluster in this home is planned with: executables, addresses, the provider's endpoint and token.
  virtual void prepare(cluster::ClusterSpec& spec) const = 0;
  /// Where the run is recorded, for what else should be read there.
  virtual void keep_logs_in(const std::string& /*directory*/) {}
  /// Runs the command by which the owner upgrades the cluster, to its end. Only with Capability::owner_upgrade.
  virtual Task<Result<void>> upgrade(ReleaseChange /*change*/) { co_return runtime::Error(runtime::ErrorCode::unsupported, lacks(Capability::owner_upgrade)); }
  /// `/bin/sh` in a container of a real runtime, by the driver's own way to the node. @param id  as the pod's status has it
  virtual Task<Result<std::unique_ptr<runtime::StandardStreams>>> shell_in_container(std::string node, std::string /*id*/) {
    co_return runtime::Error(runtime::ErrorCode::unsupported, "skidpad has no access to node " + node);
  }
  /// Runs a task of the harness to its end; in the simulator this is what makes time pass. Rethrows what the task throws.
  virtual void run(Task<void> task) = 0;
  /// Of a cluster that is being made: why it will never come up, if that is seen. Once seen it stays so. Looks at files: not for quick repetition.
  virtual const std::optional<ComponentFailure>& component_failure() {
    static const std::optional<ComponentFailure> none;
    return none;
  }
  /// Destroys every machine and looks whether anything is left.
  virtual Task<Leftovers> tear_down() = 0;
};

}  // namespace skidpad::driver
