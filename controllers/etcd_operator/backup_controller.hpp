/// @file backup_controller.hpp
/// One EtcdBackup: takes snapshots when they are due, counts only those read back whole, prunes old ones (K1 to K7, K12).
/// Promise: nothing is deleted but after a success, and never the newest verified one; a store that fails, lies or is full costs no
/// backup there was.
///
/// Backups are scheduled from the creation of the EtcdBackup, one at a time per cluster, and read from the member with the highest revision, or
/// else the next. Those that are older than the EtcdBackup and have a higher revision than the newest belong to a former cluster of the same
/// name: they are neither counted nor pruned until this cluster has passed their revision.
#pragma once

#include "controllers/etcd_operator/cluster_controller.hpp"
#include "harness/client/object_store/object_store.hpp"

namespace skidpad::controllers::etcd_operator {

/// Where a backup's objects are.
struct BackupPlace {
  BackupPlace() {}
  std::unique_ptr<client::ObjectStore> store;
  std::string prefix;     ///< of object names
  Json source;            ///< what a restoring pod must know: s3 or directory
};
/// invalid or forbidden with what is wrong: the Secret, its keys, the endpoint.
Task<Result<BackupPlace>> open_place(client::KubernetesClient& client, Json backup);

/// When the next backup is due; none: never again (a one-shot that succeeded).
std::optional<Duration> due_in(const Json& backup, WallTime now);
/// Names to delete, oldest first: all but the newest `keep_count`, by revision and time (K4); `keep` is never among them.
std::vector<std::string> to_prune(const std::vector<client::StoredObject>& objects, const std::string& prefix, std::size_t keep_count, const std::string& keep);

class BackupController {
 public:
  using Cluster = std::shared_ptr<ClusterController>;  ///< null: not looked at yet; it may be deleted while it is backed up
  using FindCluster = std::function<Cluster(const std::string& namespace_name, const std::string& name)>;
  BackupController(Surroundings& surroundings, FindCluster find_cluster, std::string namespace_name, std::string name)
      : around_(surroundings), runtime_(surroundings.client.runtime()), find_cluster_(std::move(find_cluster)), namespace_(std::move(namespace_name)), name_(std::move(name)) {}
  /// None: the object is gone.
  Task<Result<std::optional<Duration>>> reconcile();

 private:
  struct Taken {
    Taken() {}
    std::string object;
    std::string sha256;
    std::uint64_t size_bytes = 0;
    Revision revision = 0;
    std::string version;
    std::string keys_hash;  ///< "" if it could not be had
    Json cluster_spec;
  };
  Task<Result<Taken>> take_in_time(Json backup, Cluster cluster);
  Task<Result<Taken>> take(Json backup, Cluster controller);
  Task<Result<std::string>> snapshot(client::EtcdClientOptions options, std::string path, Taken& taken);
  bool is_due(const Json& backup, const Cluster& controller) const;
  Task<Result<std::vector<std::string>>> outdated(Json backup, Taken taken);
  Task<Result<void>> prune(Json backup, std::vector<std::string> names);
  Duration tell_age(const Json& backup, const Json& status);
  Task<void> keep_telling_age(Json backup);
  void judge_age(const Json& backup, Json& status);

  Surroundings& around_;
  runtime::Runtime& runtime_;
  FindCluster find_cluster_;
  std::string namespace_;
  std::string name_;
};

/// One EtcdRestore: verifies its snapshot, hands it to the cluster's controller and tells how far that is (K8 to K11).
class RestoreController {
 public:
  RestoreController(Surroundings& surroundings, std::string namespace_name, std::string name)
      : around_(surroundings), runtime_(surroundings.client.runtime()), namespace_(std::move(namespace_name)), name_(std::move(name)) {}
  /// None: nothing more to do.
  Task<Result<std::optional<Duration>>> reconcile();

 private:
  Task<Result<void>> begin(Json restore, Json& status);
  Task<Result<void>> follow(Json restore, Json& status);
  Surroundings& around_;
  runtime::Runtime& runtime_;
  std::string namespace_;
  std::string name_;
};

}  // namespace skidpad::controllers::etcd_operator
