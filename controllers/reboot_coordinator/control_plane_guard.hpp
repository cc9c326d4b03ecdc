/// @file control_plane_guard.hpp
/// Whether the control plane can do without a machine for a while (behaviour N8).
/// Promise: at most one etcd member is missing, the rest are a quorum, and an API server is left. Anything that cannot be reached counts as
/// missing.
#pragma once

#include <set>

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine.hpp"

namespace skidpad::controllers::reboot_coordinator {

using client::machines::Machine;
using runtime::Result;
using runtime::Task;

/// Read at each use, because certificates are renewed.
struct EtcdFiles {
  std::string authority, certificate, key;
};

class ControlPlaneGuard {
 public:
  ControlPlaneGuard(client::KubernetesClient& client, EtcdFiles files) : client_(client), files_(std::move(files)) {}

  /// Why the machine must stay on; "" if it need not.
  Task<Result<std::string>> why_needed(Machine machine, std::vector<Machine> all);
  /// Spares the cluster an election, if the machine's member leads.
  Task<Result<void>> move_leadership_from(Machine machine, std::vector<Machine> all);

 private:
  struct ObservedEtcd {
    std::vector<client::Member> members;
    std::map<std::string, client::MemberId> healthy;  ///< voters, by machine
    client::MemberId leader{};
  };
  Result<client::EtcdClientOptions> options_for(const Machine& machine) const;
  Task<Result<ObservedEtcd>> look_at_etcd(std::vector<Machine> all);
  Task<Result<bool>> has_other_api_server(std::string node);

  client::KubernetesClient& client_;
  EtcdFiles files_;
};

}  // namespace skidpad::controllers::reboot_coordinator
