/// @file own_etcd.hpp
/// The release of the cluster's own etcd, where a scenario names one, and the static pod of a member that is taken to another,
/// or that begins anew from a snapshot.
/// Limits: which releases there are is looked at before; one that is not there is an ASSERT.
#pragma once

#include <functional>

#include "harness/cluster/cluster_plan.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

/// "registry.k8s.io/etcd:3.5.4-0"
std::string own_etcd_image(const std::string& version);
/// The program of a release, run as the cluster's etcd is; of the simulator's model, one that calls itself so.
Component etcd_component(const ClusterSpec& spec, const std::string& version);
/// Puts ClusterSpec::etcd_version in the place of the etcd that the driver gave.
void choose_etcd(ClusterSpec& spec);
/// The member's static pod with the image and the flags of another release; all else stays.
Json etcd_manifest_of_release(Json manifest, const std::string& version);

/// What a member's data is made of, instead of those that it has: the file etcd_snapshot_path on its machine.
struct EtcdSnapshot {
  std::string sha256;   ///< of the file, in hexadecimal
  std::string cluster;  ///< name of the new cluster: members of the one before cannot mix in
};
inline constexpr char etcd_snapshot_path[] = "/var/lib/etcd-snapshot.db";
/// The program beside a release's etcd that restores snapshots; the host's where a release has none of its own.
/// @param exists  whether there is such a file
std::string etcd_restore_tool(const ClusterSpec& spec, const std::string& version, const std::function<bool(const std::string&)>& exists);
/// The member's static pod with an init container that makes its data of a snapshot, once: later starts leave them as they are.
Json etcd_manifest_from_snapshot(Json manifest, const EtcdSnapshot& snapshot, const std::string& restore_image,
                                 const std::string& restore_tool);

}  // namespace skidpad::cluster
