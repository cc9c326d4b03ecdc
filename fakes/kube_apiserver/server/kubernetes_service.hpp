/// @file kubernetes_service.hpp
/// The endpoints of the Service default/kubernetes. Each server holds a key with a short lease; Endpoints and EndpointSlice list whose keys
/// are alive.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"

namespace skidpad::fakes::kube_apiserver {

class KubernetesService {
 public:
  explicit KubernetesService(ServerContext& context) : context_(context) {}
  /// Does not end by itself.
  Task<void> keep();
  /// Takes this server's address out.
  Task<runtime::Result<void>> leave();

 private:
  Task<void> reconcile(bool leaving);

  ServerContext& context_;
  client::EtcdLeaseId lease_ = client::no_etcd_lease;
};

}  // namespace skidpad::fakes::kube_apiserver
