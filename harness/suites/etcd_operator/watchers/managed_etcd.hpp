/// @file managed_etcd.hpp
/// The etcd cluster that the etcd operator keeps in a scenario: made through the API, watched member by member from outside, and
/// recorded, so that the judge need not believe the operator.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/cluster_assets.hpp"
#include "harness/cluster/object_undo.hpp"
#include "harness/history/recorder.hpp"
#include "harness/scenario/running/cluster_view.hpp"
#include "harness/scenario/running/watcher.hpp"
#include "harness/suites/etcd_operator/events.hpp"
#include "harness/suites/etcd_operator/faults/etcd_operator_fault.hpp"
#include "harness/suites/etcd_operator/watchers/backup_watch.hpp"

namespace skidpad::scenario {

class ManagedEtcdWatch final : public ManagedEtcd {
 public:
  ManagedEtcdWatch(runtime::Runtime& runtime, client::KubernetesClient& admin, const cluster::ClusterAssets& assets,
                   history::Recorder& recorder, Instant start, client::machines::MachineProviderClient& machines,
                   ManagedEtcdSettings settings, const history::Timers& timers, Duration poll_interval, Duration grace,
                   Duration backup_every, const ClusterView& view);
  /// EtcdCluster of this version, and EtcdBackup where asked for; retried until `due`.
  /// @param existing  null for a cluster that was made for the run; from any other they are deleted in the end
  Task<runtime::Result<void>> create(std::string version, Instant due, const cluster::ExistingCluster* existing);
  /// Looks at it until stopped.
  Task<void> run();
  Health health() const override { return health_; }
  std::optional<std::string> leader_node() const override { return leader_node_; }
  std::vector<std::string> nodes() const override { return nodes_; }
  bool is_progressing() const override { return status_ && status_->progressing; }
  /// The cluster serves and is not paused, and a backup is overdue or a member is to be defragmented.
  bool has_work_left() const;
  bool has_backup() const { return backups_.has_backup(); }
  client::EtcdClientOptions client_options() const override;

 private:
  struct Seen {
    bool healthy = false;
    client::EtcdStatus status;
  };
  Task<runtime::Result<void>> read_certificates(Instant due);
  Task<void> ask(std::string address);
  /// False if the members changed meanwhile, so that what they answered may be older than the list: look again.
  Task<bool> look();
  /// False if the API did not answer.
  Task<bool> look_at_objects();
  /// None if no API answers.
  Task<std::optional<suites::etcd_operator::MemberPods>> list_objects();
  void tell_members(history::EtcdMembers told);
  void tell_status(const Json& object);
  /// What members had before a recovery, on their hosts' disks.
  Task<void> look_at_old_data(history::EtcdRecovery recovery);
  Task<bool> look_at_restores();
  Task<void> watch();
  void note_revision(client::Revision newest_before, client::Revision seen);
  void note_joined(const client::MemberList& list);
  void lead_watcher_to(const std::string& address);
  Duration now() const { return runtime_.now() - start_; }

  runtime::Runtime& runtime_;
  client::KubernetesClient& admin_;
  const cluster::ClusterAssets& assets_;
  history::Recorder& recorder_;
  Instant start_;
  client::machines::MachineProviderClient& machines_;
  ManagedEtcdSettings settings_;
  history::Timers timers_;
  Duration poll_interval_;
  Duration grace_;
  Duration backup_every_;
  const ClusterView& view_;
  std::map<std::string, std::unique_ptr<client::EtcdClient>> clients_;  ///< by address
  std::unique_ptr<client::EtcdClient> watcher_;
  std::map<std::string, Seen> seen_;
  Health health_;
  std::optional<std::string> leader_node_;
  std::vector<std::string> nodes_;
  BackupWatch backups_;
  std::string wanted_version_;
  std::optional<runtime::TlsClientOptions> tls_;
  std::string list_from_;               ///< the member that was last asked for the list
  std::set<std::pair<client::MemberId, bool>> last_list_;  ///< its answer, with who is a learner
  std::uint64_t cluster_id_ = 0;
  client::Revision revision_newest_ = 0;  ///< that any client of ours saw
  std::set<client::MemberId> listed_;     ///< at the look before
  Instant listed_at_{};
  std::set<client::MemberId> unlearned_;  ///< voters from their first moment on
  bool is_pod_ending_ = false;
  bool restoring_ = false;              ///< a restore that was asked for has not finished
  std::map<std::string, std::string> restore_phases_;  ///< by UID
  std::set<std::string> recovered_for_;  ///< who asked for the recoveries so far; a restore that fails after its own is not retried
  history::EtcdMembers members_;
  std::map<std::string, std::string> copy_made_for_;  ///< the recovery after which a member's copy was first seen, by node and folder
  std::vector<history::EtcdMembers::Member> members_before_;  ///< as they were last listed before nobody served
  Json told_recovery_;
  std::optional<suites::etcd_operator::ClusterStatus> status_;
  ChangeLog log_;
};

}  // namespace skidpad::scenario
