/// @file backup_watch.hpp
/// The backups of the etcd operator's cluster: records what its EtcdBackup claims, and what the store really holds.
#pragma once

#include "harness/client/object_store/object_store.hpp"
#include "harness/scenario/running/change_log.hpp"
#include "harness/scenario/running/cluster_view.hpp"

namespace skidpad::scenario {

class BackupWatch {
 public:
  BackupWatch(client::KubernetesClient& admin, const ClusterView& view, history::Recorder& recorder, Instant start)
      : runtime_(admin.runtime()), admin_(admin), view_(view), recorder_(recorder), start_(start), log_(runtime_, recorder, start) {}
  /// Runs until stopped.
  Task<void> run(Duration poll_interval);
  /// Whether the operator has reported a backup at any time so far.
  bool has_backup() const { return has_backup_; }
  /// Whether backups are scheduled, and the store has shown no new one for longer than their interval.
  bool is_overdue() const { return every_ > Duration::zero() && now() - newest_at_ > every_; }

 private:
  Task<std::unique_ptr<client::ObjectStore>> open_store();
  /// @param store  null if it was not found
  Task<void> look_at(const Json& backup, client::ObjectStore* store);
  Duration now() const { return runtime_.now() - start_; }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  const ClusterView& view_;
  history::Recorder& recorder_;
  Instant start_;
  bool has_backup_ = false;
  std::set<std::string> whole_backups_;  ///< read once and found intact
  ChangeLog log_;
  bool answers_ = false;  ///< the store answered the last poll
  Duration looked_at_{}, newest_at_{}, every_{};
};

}  // namespace skidpad::scenario
