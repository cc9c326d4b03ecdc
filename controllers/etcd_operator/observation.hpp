/// @file observation.hpp
/// One look at a cluster: what the API and etcd said of it at one time. The observer makes it; what is decided and done afterwards only
/// reads it.
#pragma once

#include <map>
#include <set>

#include "controllers/etcd_operator/decision.hpp"
#include "harness/client/etcd/etcd_types.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::controllers::etcd_operator {

/// What one member said of itself.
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

/// The pod of a member, or one that calls itself so.
struct PodSight {
  PodSight() {}
  std::string uid;
  std::string host;
  std::string address;
  std::string version;         ///< of etcd, by its annotation
  std::string start;           ///< how it was begun: normal, forced or restored
  PodState state = PodState::none;
  bool host_exists = true;
  bool data_lost = false;      ///< its init container looked, and the data it had is gone
};

struct Observation {
  Observation() {}
  Json object;                                  ///< the EtcdCluster
  ClusterSpec spec;
  ClusterStatus status;                         ///< what is remembered, completed by what was seen
  std::map<std::string, PodSight> pods;         ///< by name
  std::map<std::string, MemberAnswer> answers;  ///< by address
  std::uint16_t client_port = 0;                ///< where members answer: the clients' port, or the operator's own in a recovery
  std::uint64_t cluster_id = 0;                 ///< by etcd's word; 0 while no leader is known
  std::vector<Source> sources;                  ///< who is in touch with a quorum, the highest revision first
  bool data_differs = false;                    ///< etcd says so; it may not know whose
  std::set<std::string> maybe_promoted;         ///< learners by the status, while there is no list: voters unless they deny it
  ClusterSight sight;                           ///< all of this, as decisions are made from it

  /// Null if there is none of this name.
  const MemberSight* member(const std::string& name) const;
  const MemberRecord* record(const std::string& name) const { return record_of(status, name); }
  const MemberAnswer* answer(const std::string& name) const;
};

/// Voters that know of an alarm about corrupt data, by the revision and the hash of theirs.
using MembersByData = std::map<std::pair<Revision, std::uint32_t>, std::vector<MemberId>>;

/// Those that differ from the majority; without a majority all that differ from any other. None where all voters agree: then etcd's word
/// counts.
std::optional<std::set<MemberId>> members_with_other_data(const MembersByData& heard, std::size_t voters);

}  // namespace skidpad::controllers::etcd_operator
