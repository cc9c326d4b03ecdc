/// @file etcd_operator_fault.hpp
/// What happens to the etcd operator's cluster beside lost machines: its owner changes it or asks for a restore, its backup store
/// misbehaves, a member's log is damaged.
/// Promise: each changes the one object, store or file it names. The store's trouble is taken back by heal(); a change, a restore
/// and a damaged log are not.
/// Witnesses: for a change or a restore what the API server's own store holds; for the store its S3 answers; for a log the
/// bytes on the disk, read again.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// Where the objects of the cluster are.
struct EtcdOperatorObjects {
  std::string namespace_name;
  std::string cluster;
  std::string backup;
};

/// For kinds of faults that are about the operator's cluster.
std::optional<Objection> needs_operator(const Circumstances& circumstances);
std::optional<Objection> needs_backups(const Circumstances& circumstances);
std::optional<Objection> check_etcd_size(std::uint32_t size, const Circumstances& circumstances);

inline const client::ResourceType etcd_backups{"etcd.database.coreos.com", "v1beta2", "etcdbackups", "EtcdBackup", client::Scope::namespaced};
inline const client::ResourceType etcd_clusters{"etcd.database.coreos.com", "v1beta2", "etcdclusters", "EtcdCluster", client::Scope::namespaced};
/// What an API server keeps of a custom object.
Task<Result<std::string>> stored(client::EtcdClient& etcd, const client::ResourceType& type, std::string namespace_name, std::string name);

/// By this annotation the owner of an EtcdCluster allows a recovery, named by its number: "r1".
inline constexpr char annotation_approve[] = "etcd.database.coreos.com/approve-recovery";

struct EtcdChange {
  std::optional<std::int64_t> size;
  std::string version;   ///< "" leaves it
  std::optional<bool> paused;
  bool ends_backups = false;   ///< the EtcdBackup is deleted
  bool approves = false;       ///< the recovery that would come next is allowed
  bool edits_identity = false; ///< other ports, another data directory, TLS switched on or off
};
std::unique_ptr<Fault> make_etcd_change(Scene scene, EtcdOperatorObjects objects, EtcdChange change);

/// From the newest backup; into the cluster itself, or, with another name, into a new one. `id` names the EtcdRestore.
std::unique_ptr<Fault> make_etcd_restore(Scene scene, EtcdOperatorObjects objects, std::string id, std::string into, bool replaces);

/// slow: answers after `slow`. lying: what is read is not what was written. damaging: what is kept is not, for good. losing:
/// acknowledges and keeps nothing. full and refusing: says so. silent: takes requests and never answers. hiccuping: fails in spells.
/// unlisted: serves objects, but fails to list them.
enum class StoreTrouble { slow, lying, damaging, losing, full, refusing, silent, hiccuping, unlisted };
std::unique_ptr<Fault> make_backup_store_fault(Scene scene, StoreTrouble trouble, Duration slow);

/// One bit of an entry in the member's write-ahead log, below `data_directory` on the machine; then its process is killed, so that
/// it reads the log again.
std::unique_ptr<Fault> make_data_corruption(Scene scene, EtcdOperatorObjects objects, std::string data_directory, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
