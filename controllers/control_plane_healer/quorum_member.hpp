/// @file quorum_member.hpp
/// Prepares a member that has restarted as a one-member cluster, before clients use it.
/// Promise: several replicas may take each step at the same time, and repeat it.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::controllers::control_plane_healer {

/// Returns the revision that the member started with. Call it before any other write.
/// @param repair  an ID that differs from those of earlier repairs
runtime::Task<runtime::Result<client::Revision>> mark_restored_revision(client::EtcdClient& etcd, std::string repair);
/// Raises the revision to the target, and compacts up to there. It does so by writing, because etcdutl's --bump-revision works neither on a
/// survivor's data nor with etcd 3.4.23.
runtime::Task<runtime::Result<void>> raise_revision_to(client::EtcdClient& etcd, client::Revision target);

}  // namespace skidpad::controllers::control_plane_healer
