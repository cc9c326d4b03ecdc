/// @file etcd_members.hpp
/// The members of the cluster's own etcd. They are observed through etcd's API, and replaced by changing their static pod manifests.
/// Promise: only the image in a manifest is changed. A backup is completely on this node's disk before its time is noted on the
/// ClusterVersion.
/// Limits: members that run in ordinary pods, which would have to be recreated, are left alone.
#pragma once

#include "controllers/version_operator/etcd_upgrade.hpp"
#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/client/machines/machine_provider_client.hpp"

namespace skidpad::controllers::version_operator {

using runtime::Task;

/// When the cluster's own etcd was last backed up. Whoever takes the backup sets this on the ClusterVersion.
inline constexpr char backup_annotation[] = "skidpad.dev/etcd-backup-taken";

struct EtcdAccess {
  std::string ca_file;           ///< "" = etcd is left alone
  std::string certificate_file;
  std::string key_file;
  std::string backup_directory = "/var/lib/etcd-backups";
};

class EtcdMembers {
 public:
  EtcdMembers(client::KubernetesClient& client, client::machines::MachineProviderClient& provider, EtcdAccess access,
              Duration answer_time_max)
      : client_(client), provider_(provider), access_(std::move(access)), answer_time_max_(answer_time_max) {}

  /// Returns none if the members are not the operator's to upgrade.
  /// @param pods  the members' pods, freshly listed
  Task<std::optional<ObservedEtcd>> look(std::vector<client::ObjectPointer> pods);
  Task<Result<void>> carry_out(EtcdStep step);

 private:
  Result<client::EtcdClientOptions> options() const;
  /// Returns the member, completed with what it reports about itself.
  Task<EtcdMember> ask(client::EtcdClient& etcd, EtcdMember member);
  Task<Result<void>> back_up(client::EtcdClient& etcd, EtcdMember member);

  client::KubernetesClient& client_;
  client::machines::MachineProviderClient& provider_;
  EtcdAccess access_;
  Duration answer_time_max_;
};

}  // namespace skidpad::controllers::version_operator
