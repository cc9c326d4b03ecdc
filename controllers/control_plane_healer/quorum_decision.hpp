/// @file quorum_decision.hpp
/// Whether etcd's quorum has to be repaired, and from which survivor. Pure.
#pragma once

#include "harness/client/etcd/etcd_types.hpp"
#include "harness/client/machines/quorum.hpp"

namespace skidpad::controllers::control_plane_healer {

/// What a voter reports from its local state, which needs no quorum.
struct VoterAnswer {
  client::EtcdStatus status;
  std::vector<std::string> voters;  ///< by the names of their machines
};
/// By machine. A member that restarted without a quorum does not answer, although its data may be good.
using VoterAnswers = std::map<std::string, VoterAnswer>;

/// The request that begins a repair, or `forbidden` with the reason against one.
runtime::Result<client::machines::QuorumReport> plan_quorum_repair(const client::machines::QuorumState& known,
                                                                   const std::vector<client::machines::Machine>& machines,
                                                                   const VoterAnswers& answers);

}  // namespace skidpad::controllers::control_plane_healer
