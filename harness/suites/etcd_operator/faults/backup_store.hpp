/// @file backup_store.hpp
/// How a run reaches the object store of the etcd operator's backups: by its pod's address, since cluster IPs work only inside the cluster.
#pragma once

#include "harness/client/object_store/object_store.hpp"
#include "harness/fault/fault.hpp"

namespace skidpad::fault {

Task<Result<runtime::Endpoint>> find_backup_store(client::KubernetesClient& admin);
Task<Result<std::unique_ptr<client::ObjectStore>>> open_backup_store(runtime::Runtime& runtime, runtime::Endpoint at, Duration timeout);
/// Finds and opens the store, for a fault that changes its objects.
Task<Result<std::unique_ptr<client::ObjectStore>>> reach_backup_store(Scene scene);

/// The name suffix of the backup that `former_backup` leaves.
inline constexpr std::string_view former_backup_ending = "_v999999999_20200101T000000Z.db";

/// Where the backups of `back_up_etcd` go.
inline constexpr std::string_view single_backups_folder = "single/";

/// The scheduled backups, the oldest first.
Task<Result<std::vector<client::StoredObject>>> own_backups_in(client::ObjectStore& store);

}  // namespace skidpad::fault
