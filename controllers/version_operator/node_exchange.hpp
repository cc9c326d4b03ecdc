/// @file node_exchange.hpp
/// The kubelets: one node at a time is cordoned, emptied within the disruption budgets, given another kubelet by the machine provider, and
/// uncordoned when it is Ready with it.
/// Promise: a node that somebody else cordoned stays so; no budget is ever broken, however long that takes. Which node is in work is
/// written on the node, so any leader goes on with it. Where no other node is open for pods, nothing is evicted: containers outlive their
/// kubelet. Limits: nodes whose machine has no unit `kubelet` at the provider, such as hollow ones, are left alone, and so are nodes whose
/// machine is gone.
///
/// The annotation skidpad.dev/coming-kubelet names the new version beforehand, so that a rollback begins with a kubelet that has yet to
/// start. If the goal changes and another component comes first again, the node in work is uncordoned: new pods may have nowhere else to
/// go.
#pragma once

#include "controllers/version_operator/exchange.hpp"
#include "controllers/version_operator/static_pod_settling.hpp"
#include "harness/client/kubernetes/event_recorder.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::version_operator {

class NodeExchange : public Exchange {
 public:
  NodeExchange(client::KubernetesClient& client, client::EventRecorder& events, client::machines::MachineProviderClient& provider,
               StaticPodSettling settling);
  const std::string& name() const override { return name_; }
  Task<Result<Component>> look(Nodes nodes) override;
  /// Never asked for: each node has its own.
  Task<Result<void>> offer(PodProgram program) override;
  Task<Result<void>> replace(Instance instance, PodProgram program) override;
  /// Opens the nodes in work, whatever their kubelets are.
  Task<Result<void>> put_back() override;

 private:
  /// Asks the provider whenever a node is new, or has booted: what it cannot exchange is no part of the component.
  Task<Result<void>> learn_machines(std::vector<client::ObjectPointer> nodes);
  Task<Result<void>> cordon(client::ObjectPointer node);
  Task<Result<void>> uncordon(client::ObjectPointer node);
  /// Null takes the note away.
  Task<Result<void>> note_coming(std::string node, Json version);
  /// Those of a node that have to leave it.
  Task<Result<std::vector<client::ObjectPointer>>> pods_to_evict(std::string node);

  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  client::machines::MachineProviderClient& provider_;
  StaticPodSettling settling_;
  std::string name_ = "kubelet";
  std::map<std::string, bool> has_kubelet_;  ///< by node and boot: whether its machine has one to exchange
  std::set<std::string> open_;               ///< nodes that may take pods
  Nodes held_;                               ///< in work and Ready, at the last look
  std::set<std::string> drained_;            ///< that was told
};

}  // namespace skidpad::controllers::version_operator
