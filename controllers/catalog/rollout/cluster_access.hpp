/// @file cluster_access.hpp
/// Reads a cluster's state for a rollout, and writes what a step has decided, through the API and the machine provider.
#pragma once

#include "controllers/catalog/rollout/step.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::catalog {

class ClusterAccess {
 public:
  ClusterAccess(client::KubernetesClient& client, client::machines::MachineProviderClient& provider)
      : client_(client), provider_(provider) {}

  /// Reads from the API itself: a cache could show a deleted pod as healthy.
  runtime::Task<runtime::Result<ObservedCluster>> look();
  runtime::Task<runtime::Result<void>> carry_out(Outcome outcome);
  /// Call at each new step or leader. Between calls, the same flags are not written twice.
  void forget_writes() { written_.clear(); }

 private:
  runtime::Task<runtime::Result<void>> look_at_kubelets(ObservedCluster& observation);
  runtime::Task<runtime::Result<Json>> write(ObjectWrite change);
  runtime::Task<runtime::Result<client::machines::Machine>> write(FlagWrite change);
  runtime::Task<runtime::Result<void>> place(Placement placement);

  struct FirstObservation {
    std::vector<std::string> flags;
    std::string renewed;  ///< its Lease
  };

  client::KubernetesClient& client_;
  client::machines::MachineProviderClient& provider_;
  std::map<std::string, FirstObservation> kubelets_;
  std::set<FlagWrite> written_;
};

}  // namespace skidpad::controllers::catalog
