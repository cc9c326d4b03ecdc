/// @file step_tools.hpp
/// What every step works with: the look it was decided on, what is remembered, and a hand on pods and on what lies beside them.
/// Promise: each of these may be repeated after a crash, by any leader.
#pragma once

#include "controllers/etcd_operator/cluster_memory.hpp"
#include "controllers/etcd_operator/member_contacts.hpp"

namespace skidpad::controllers::etcd_operator {

struct StepTools {
  Surroundings& around;
  MemberContacts& contacts;
  ClusterMemory& memory;
  const Observation& seen;

  /// With a member's certificates, where the operator issues them.
  Task<Result<void>> create_pod(MemberPod pod) const;
  Task<Result<void>> delete_pod(std::string name, bool at_once) const;
  /// Its pod refuses to start without data from now on (E16, E17).
  Task<Result<void>> note_data(std::string member) const;
  /// Of a member that will not come back.
  Task<void> drop_certificates(std::string member) const;
  /// Of all former members, if some may be left.
  Task<void> drop_certificates_left() const;

  runtime::Endpoint endpoint_of(const MemberRecord& member) const { return runtime::Endpoint{member.address, seen.client_port}; }
  /// "name=peer URL", as etcd wants it.
  std::string initial_peer(const MemberRecord& member) const { return member.name + "=" + peer_url(seen.spec, member); }
};

}  // namespace skidpad::controllers::etcd_operator
