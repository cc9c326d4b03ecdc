/// @file etcd_membership.hpp
/// Moves etcd's leadership and removes members, for all controllers. Whether a change is safe is the caller's decision.
/// Promise: a removal can be repeated, because a member that is already gone is no error.
#pragma once

#include "harness/client/etcd/etcd_client.hpp"

namespace skidpad::controllers {

/// @param leader  the endpoint of the current leader; any other member refuses
runtime::Task<runtime::Result<void>> hand_over_leadership(client::EtcdClient& etcd, runtime::Endpoint leader, client::MemberId successor);
/// @param leader  a client that talks only to the current leader
runtime::Task<runtime::Result<void>> hand_over_leadership(client::EtcdClient& leader, client::MemberId successor);

/// @param etcd  should talk to another member: one that is asked to remove itself stops before it answers
runtime::Task<runtime::Result<void>> remove_etcd_member(client::EtcdClient& etcd, client::MemberId member);
/// Leaves only the member that answers. Before etcd 3.5.25 and 3.6.6, --force-new-cluster keeps the learners from the log's last snapshot,
/// and they would block any new learner.
runtime::Task<runtime::Result<void>> remove_other_etcd_members(client::EtcdClient& survivor);

}  // namespace skidpad::controllers
