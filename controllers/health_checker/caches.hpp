/// @file caches.hpp
/// The API objects that the health checker watches.
#pragma once

#include "controllers/health_checker/survey.hpp"
#include "harness/client/kubernetes/informer.hpp"

namespace skidpad::controllers::health_checker {

/// With the usual back-off, a few restarts of API servers would leave a watch blind for up to a minute.
inline client::InformerOptions promptly(client::InformerOptions options = {}) {
  options.backoff_max = std::chrono::seconds(5);
  return options;
}

using runtime::Instant;
using runtime::Result;
using runtime::Task;

struct Caches {
  explicit Caches(client::InformerSet& informers);

  /// Starts watching only once a pod belongs to an EtcdCluster, because most clusters do not serve that kind.
  Task<void> watch_etcd_clusters();
  std::vector<client::Informer*> workloads() { return {&deployments, &stateful_sets, &daemon_sets, &managed_etcds}; }

  NamespaceView view_of(const std::string& namespace_name);
  /// Pods, checks, Nodes and EtcdClusters come from the API itself.
  Task<Result<NamespaceView>> fresh_view_of(std::string namespace_name);

  client::KubernetesClient& api;
  client::Informer& checks;
  client::Informer& pods;
  client::Informer& nodes;
  client::Informer& deployments;
  client::Informer& stateful_sets;
  client::Informer& daemon_sets;
  client::Informer& assignments;
  client::Informer& healer_state;
  client::Informer managed_etcds;

 private:
  runtime::Event has_etcd_member_;
};

}  // namespace skidpad::controllers::health_checker
