/// @file etcd_events.hpp
/// Kinds of events about the etcd operator's cluster, as whoever watches it from outside records them and the checks read them.
#pragma once

#include <string_view>

namespace skidpad::check {

inline constexpr std::string_view etcd_members_event = "etcd_members";    ///< subject: cluster; serves, members, wanted, cluster_id
inline constexpr std::string_view etcd_status_event = "etcd_status";      ///< subject: cluster; the operator's own account: available, ready, phase, paused, defragments, defragment_failures
inline constexpr std::string_view etcd_recovery_event = "etcd_recovery";  ///< subject: cluster; EtcdCluster.status.lastRecovery
inline constexpr std::string_view etcd_restored_event = "etcd_restored";  ///< subject: cluster; the control plane's etcd after a restore: same_cluster, compacted
inline constexpr std::string_view etcd_backups_event = "etcd_backups";    ///< subject: cluster; answers, objects: name, revision, whole; claimed
inline constexpr std::string_view etcd_restore_event = "etcd_restore";    ///< subject: EtcdRestore; phase, reason, revision of its backup
inline constexpr std::string_view etcd_relist_event = "etcd_relist";      ///< subject: cluster; a watch was told to list again: newest, compacted
inline constexpr std::string_view etcd_revision_back_event = "etcd_revision_back";  ///< subject: cluster; a linearizable read: from, to

inline constexpr std::string_view etcd_pods_event = "etcd_pods";          ///< subject: cluster; pods: name, uid, node, phase, deleting; secrets: names
inline constexpr std::string_view etcd_old_data_event = "etcd_old_data";  ///< subject: cluster; recovery, members: name, node, kept

}  // namespace skidpad::check
