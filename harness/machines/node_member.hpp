/// @file node_member.hpp
/// Scripts that make a distribution's etcd lose a member permanently, and that restore its quorum; nothing here runs anything.
/// Promise: a member's data is set aside and never changed; unless the cluster went on without it, the undo brings it back with the
/// configuration it had.
///
/// A script for another distribution defines, for any POSIX shell:
///   etcd_data=PATH        the directory with the member's data and identity
///   etcd_stop             stops the member, so that nothing restarts it
///   etcd_start            the opposite
///   etcd_member           prints NAME=PEER_URL if new members must be added to the list explicitly; nothing if they add themselves
///   etcd_reset            starts the member, which has its data and is stopped, as a cluster of its own
///   etcd_join LIST HOST   starts the member, which has no data, so that it joins: LIST as in --initial-cluster; HOST started the cluster
///   etcd_settle           undoes what reset and join did to the member's configuration
#pragma once

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

inline constexpr const char* member_name = "9-member";

/// The script of "kubeadm", "k3s" or "rke2"; null for others.
const char* distribution_script(std::string_view distribution);

/// The steps that start a fault: lose and reset.
NodeFault member_fault(MemberStep step, const std::string& functions, const std::string& run_id);
/// The other steps, which need no undo of their own.
std::string member_script(const MemberChange& change, const std::string& functions, const std::string& run_id);

}  // namespace skidpad::machines
