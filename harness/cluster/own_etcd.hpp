/// @file own_etcd.hpp
/// The release of the cluster's own etcd, if a scenario names one, and the static pod of a member that moves to another release or is
/// restored from a snapshot.
/// Limits: the caller must check that a release is available; a missing one is an ASSERT.
#pragma once

#include <functional>

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// "registry.k8s.io/etcd:3.5.4-0"
std::string own_etcd_image(const std::string& version);
/// The cluster's etcd component with the program of this release. The simulator's model only reports that version.
Component etcd_component(const ClusterSpec& spec, const std::string& version);
/// Replaces the driver's etcd with the release in ClusterSpec::etcd_version.
void choose_etcd(ClusterSpec& spec);
/// The member's static pod with the image and the flags of another release; all else stays.
Json etcd_manifest_of_release(Json manifest, const std::string& version);

/// The snapshot that replaces a member's data: the file etcd_snapshot_path on its machine.
struct EtcdSnapshot {
  std::string sha256;   ///< of the file, in hexadecimal
  std::string cluster;  ///< name of the new cluster, so that members of the old one cannot join
};
inline constexpr char etcd_snapshot_path[] = "/var/lib/etcd-snapshot.db";
/// The program beside a release's etcd that restores snapshots; the host's where a release has none of its own.
/// @param exists  whether there is such a file
std::string etcd_restore_tool(const ClusterSpec& spec, const std::string& version, const std::function<bool(const std::string&)>& exists);
/// The member's static pod, with an init container that restores its data from a snapshot once. Later starts keep the data.
Json etcd_manifest_from_snapshot(Json manifest, const EtcdSnapshot& snapshot, const std::string& restore_image,
                                 const std::string& restore_tool);

}  // namespace skidpad::cluster
