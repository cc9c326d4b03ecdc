/// @file static_pod_exchange.hpp
/// A component of a kubeadm-style control plane: a static pod on each control-plane node, whose manifest the machine provider changes.
/// Promise: only the component's image is changed in the manifest.
/// kubeadm points the kubelet of a control-plane node at the API server on that node. If a new API server does not start, its mirror pod
/// goes on showing the old one. So the operator notes on that mirror pod what it has put into the manifest; the note goes away with the
/// pod.
#pragma once

#include "controllers/version_operator/component_pod.hpp"
#include "controllers/version_operator/exchange.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::version_operator {

class StaticPodExchange : public Exchange {
 public:
  StaticPodExchange(client::KubernetesClient& client, client::machines::MachineProviderClient& provider, PodQuestion question)
      : client_(client), provider_(provider), question_(std::move(question)) {}
  const std::string& name() const override { return question_.component; }
  Task<Result<Component>> look(Nodes nodes) override;
  /// Never called: each node has its own manifest.
  Task<Result<void>> offer(PodProgram program) override;
  Task<Result<void>> replace(Instance instance, PodProgram program) override;
  Task<Result<void>> put_back() override;

 private:
  /// The instance according to the note on its mirror pod; unchanged without a note, or while the old API server still serves.
  Task<Instance> as_noted(client::ObjectPointer mirror, Instance instance);
  /// Notes the program on the mirror pod, or removes the note if the pod already shows that program.
  Task<Result<void>> note(client::ObjectPointer mirror, PodProgram program);

  client::KubernetesClient& client_;
  client::machines::MachineProviderClient& provider_;
  PodQuestion question_;
  std::map<std::string, client::ObjectPointer> kubeadm_api_servers_;  ///< mirror pods by name, as last listed
};

}  // namespace skidpad::controllers::version_operator
