/// @file step_tools.hpp
/// What every step works with: the observation it was decided on, the remembered status, and helpers for pods and their related objects.
/// Promise: any leader may repeat each of these helpers after a crash.
#pragma once

#include "controllers/etcd_operator/cluster_memory.hpp"
#include "controllers/etcd_operator/member_contacts.hpp"

namespace skidpad::controllers::etcd_operator {

struct StepTools {
  Surroundings& around;
  MemberContacts& contacts;
  ClusterMemory& memory;
  const Observation& seen;

  /// Also creates the member's certificates, if the operator issues them.
  Task<Result<void>> create_pod(MemberPod pod) const;
  Task<Result<void>> delete_pod(std::string name, bool at_once) const;
  /// Records that the member has data. From now on its pod refuses to start without it (E16, E17).
  Task<Result<void>> note_data(std::string member) const;
  /// Deletes the certificates of a member that will not come back.
  Task<void> drop_certificates(std::string member) const;
  /// Deletes the certificates of all former members, if some may be left.
  Task<void> drop_certificates_left() const;

  runtime::Endpoint endpoint_of(const MemberRecord& member) const { return runtime::Endpoint{member.address, seen.client_port}; }
  /// "name=peer URL", as etcd wants it.
  std::string initial_peer(const MemberRecord& member) const { return member.name + "=" + peer_url(seen.spec, member); }
};

}  // namespace skidpad::controllers::etcd_operator
