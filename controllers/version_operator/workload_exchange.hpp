/// @file workload_exchange.hpp
/// A component whose pods belong to a DaemonSet or a Deployment: the self-hosted control plane, and kube-proxy.
/// Promise: only the component's image is changed in the workload. If the operator replaces a DaemonSet's pods one by one, it also changes
/// the updateStrategy for that time.
#pragma once

#include "controllers/version_operator/component_pod.hpp"
#include "controllers/version_operator/exchange.hpp"

namespace skidpad::controllers::version_operator {

struct Workload {
  client::ResourceType type;
  std::string name;  ///< of the object, its container and the component; it is in kube-system
  Rollout rollout;
  Duration ready_min{};  ///< a pod serves once it has been Ready for this long
};

class WorkloadExchange : public Exchange {
 public:
  /// @param probe  asks a pod for its version; null: the version comes from the image
  WorkloadExchange(client::KubernetesClient& client, Workload workload, ApiServerProbe* probe);
  const std::string& name() const override { return workload_.name; }
  Task<Result<Component>> look(Nodes nodes) override;
  Task<Result<void>> offer(PodProgram program) override;
  Task<Result<void>> replace(Instance instance, PodProgram program) override;
  Task<Result<void>> put_back() override;

 private:
  Task<Result<client::ObjectList>> pods_of(client::ObjectPointer workload);
  Task<Result<void>> change(client::KubernetesClient::Change how);

  client::KubernetesClient& client_;
  Workload workload_;
  client::ObjectPointer last_read_;  ///< kept, so that it is not parsed at each reconcile
  ApiServerProbe* probe_;
};

}  // namespace skidpad::controllers::version_operator
