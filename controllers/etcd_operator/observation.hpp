/// @file observation.hpp
/// One observation of a cluster: what the API and etcd reported about it at one time. The observer creates it. Later decisions and steps
/// only read it.
#pragma once

#include <map>
#include <set>

#include "controllers/etcd_operator/decision.hpp"
#include "harness/client/etcd/etcd_types.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::controllers::etcd_operator {

/// What one member reported about itself.
struct MemberAnswer {
  MemberAnswer() {}
  bool answers = false;
  bool linearizable = false;
  bool serializable = false;
  client::EtcdStatus status;
};

/// A healthy voter.
struct Source {
  Source() {}
  runtime::Endpoint at;
  Revision revision = 0;
};

/// The pod of a member, or a pod that is labelled as one.
struct ObservedPod {
  ObservedPod() {}
  std::string uid;
  std::string host;
  std::string address;
  std::string version;         ///< of etcd, by its annotation
  std::string start;           ///< how it was started: normal, forced or restored
  PodState state = PodState::none;
  bool host_exists = true;
  bool data_lost = false;      ///< its init container found that its earlier data is gone
};

struct Observation {
  Observation() {}
  Json object;                                  ///< the EtcdCluster
  ClusterSpec spec;
  ClusterStatus status;                         ///< the stored status, completed by what was observed
  std::map<std::string, ObservedPod> pods;         ///< by name
  std::map<std::string, MemberAnswer> answers;  ///< by address
  std::uint16_t client_port = 0;                ///< where members answer: the clients' port, or the operator's own in a recovery
  std::uint64_t cluster_id = 0;                 ///< as etcd reports it; 0 while no leader is known
  std::vector<Source> sources;                  ///< members in contact with a quorum, the highest revision first
  bool data_differs = false;                    ///< etcd reports corrupt data; it may not know on which member
  std::set<std::string> maybe_promoted;         ///< learners in the status while etcd has no list; count as voters unless they deny it
  ObservedCluster observation;                           ///< a summary of all this, as input for decisions

  /// Null if there is none of this name.
  const ObservedMember* member(const std::string& name) const;
  const MemberRecord* record(const std::string& name) const { return record_of(status, name); }
  const MemberAnswer* answer(const std::string& name) const;
};

/// The voters that report an alarm about corrupt data, grouped by the revision and hash of their data.
using MembersByData = std::map<std::pair<Revision, std::uint32_t>, std::vector<MemberId>>;

/// The members whose data differs from the majority's; without a majority, all that differ from any other. None if all voters agree: then
/// etcd's alarm decides.
std::optional<std::set<MemberId>> members_with_other_data(const MembersByData& heard, std::size_t voters);

}  // namespace skidpad::controllers::etcd_operator
