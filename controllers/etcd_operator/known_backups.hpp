/// @file known_backups.hpp
/// Finds a cluster's backups, across all its EtcdBackups.
#pragma once

#include "controllers/etcd_operator/model.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::etcd_operator {

using runtime::Task;

/// What the statuses of a cluster's EtcdBackups report.
struct KnownBackups {
  KnownBackups() {}
  bool any_verified = false;
  bool any_wanted = false;              ///< there is an EtcdBackup
  std::optional<WallTime> newest;
};
Task<Result<KnownBackups>> known_backups(client::KubernetesClient& client, std::string namespace_name, std::string cluster);
/// The newest backup that is still intact in its store, as `Recovery::source`. not_found if there is none.
Task<Result<Json>> best_backup(client::KubernetesClient& client, std::string namespace_name, std::string cluster);

}  // namespace skidpad::controllers::etcd_operator
