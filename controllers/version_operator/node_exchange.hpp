/// @file node_exchange.hpp
/// Upgrades the kubelets. One node at a time is cordoned, drained within the disruption budgets, given another kubelet by the machine
/// provider, and uncordoned when it is Ready with it.
/// Promise: a node that somebody else cordoned stays cordoned. No budget is ever broken, however long that takes. The node being upgraded
/// is annotated, so any leader continues with it. If no other node is schedulable, nothing is evicted: containers outlive their kubelet.
/// Limits: nodes whose machine has no unit `kubelet` at the provider, such as hollow ones, are left alone, and so are nodes whose machine
/// is gone.
///
/// The annotation skidpad.dev/coming-kubelet names the new version beforehand, so that a rollback begins with a kubelet that has yet to
/// start. If the goal changes and another component comes first again, the node being upgraded is uncordoned: new pods may have nowhere
/// else to go.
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
  /// Never called: each node has its own kubelet.
  Task<Result<void>> offer(PodProgram program) override;
  Task<Result<void>> replace(Instance instance, PodProgram program) override;
  /// Uncordons the nodes being upgraded, whatever kubelet they run.
  Task<Result<void>> put_back() override;

 private:
  /// Asks the provider whenever a node is new or has rebooted. A kubelet that the provider cannot replace is not part of the component.
  Task<Result<void>> learn_machines(std::vector<client::ObjectPointer> nodes);
  Task<Result<void>> cordon(client::ObjectPointer node);
  Task<Result<void>> uncordon(client::ObjectPointer node);
  /// A null version removes the annotation.
  Task<Result<void>> note_coming(std::string node, Json version);
  /// The pods that have to leave the node.
  Task<Result<std::vector<client::ObjectPointer>>> pods_to_evict(std::string node);

  client::KubernetesClient& client_;
  client::EventRecorder& events_;
  client::machines::MachineProviderClient& provider_;
  StaticPodSettling settling_;
  std::string name_ = "kubelet";
  std::map<std::string, bool> has_kubelet_;  ///< by node and boot: whether its machine has a kubelet to replace
  std::set<std::string> open_;               ///< schedulable nodes
  Nodes held_;                               ///< being upgraded and Ready, as last observed
  std::set<std::string> drained_;            ///< drains that were already reported
};

}  // namespace skidpad::controllers::version_operator
