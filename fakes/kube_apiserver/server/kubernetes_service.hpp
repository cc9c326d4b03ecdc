/// @file kubernetes_service.hpp
/// The endpoints of the Service default/kubernetes. Each server holds an etcd key with a short lease. The Endpoints and the EndpointSlice
/// list the servers whose keys exist.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

class KubernetesService {
 public:
  explicit KubernetesService(ServerContext& context) : context_(context) {}
  /// Runs until stopped.
  Task<void> keep();
  /// Removes this server's address from the endpoints.
  Task<runtime::Result<void>> leave();

 private:
  Task<void> reconcile(bool leaving);

  ServerContext& context_;
  client::EtcdLeaseId lease_ = client::no_etcd_lease;
};

}  // namespace skidpad::fakes::kube_apiserver
