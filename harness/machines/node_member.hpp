/// @file node_member.hpp
/// How the etcd of a distribution loses a member for good, and how its quorum comes back, as scripts; nothing here runs anything.
/// Promise: a member's data is set aside and never changed; unless the cluster went on without it, the undo brings it back with the
/// configuration it had.
///
/// A script for one more distribution defines, for any POSIX shell:
///   etcd_data=PATH        the directory that makes the member what it is
///   etcd_stop             ends the member, and nobody starts it again
///   etcd_start            the opposite
///   etcd_member           prints NAME=PEER_URL where somebody else has to add new members to the list; nothing where they add themselves
///   etcd_reset            starts the member, which has its data and is stopped, as a cluster of its own
///   etcd_join LIST HOST   starts the member, which has no data, so that it joins: LIST as --initial-cluster has it, HOST began the cluster
///   etcd_settle           ends what reset and join did to the member's configuration
#pragma once

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

inline constexpr const char* member_name = "9-member";

/// The script of "kubeadm", "k3s" or "rke2"; null for others.
const char* distribution_script(std::string_view distribution);

/// The steps that begin something: lose and reset.
NodeFault member_fault(MemberStep step, const std::string& functions, const std::string& run_id);
/// The others, which need no undo of their own.
std::string member_script(const MemberChange& change, const std::string& functions, const std::string& run_id);

}  // namespace skidpad::machines
