/// @file lifeline.hpp
/// Reverts flags with which the only API server or etcd member does not start. A leader cannot do that, because without an API there is no
/// leader.
/// Promise: the previous flags are saved on the node's disk before any is changed. They are restored only after the API has been
/// unreachable for the full `patience`, and only if the upgrade was still at that step when the API last answered.
#pragma once

#include "controllers/catalog/rollout/step.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::catalog {

class Lifeline {
 public:
  Lifeline(client::KubernetesClient& client, client::machines::MachineProviderClientOptions provider, const std::string& directory,
           runtime::Duration patience)
      : client_(client), provider_(client.runtime(), std::move(provider)), path_(directory + "/lifeline.json"), patience_(patience) {}

  /// Saves the previous flags if the step changes the flags of a component that has too few instances to lose one.
  runtime::Result<void> prepare(const RolloutInput& in, const RolloutProgress& progress);
  /// Why this step has failed; "" unless its flags had to be reverted.
  std::string failure(const RolloutProgress& progress) const;
  /// Runs whether or not the program is the leader.
  runtime::Task<void> run();

 private:
  Json read() const;
  runtime::Task<runtime::Result<void>> pull(Json note);

  client::KubernetesClient& client_;
  client::machines::MachineProviderClient provider_;
  std::string path_;
  runtime::Duration patience_;
};

}  // namespace skidpad::controllers::catalog
