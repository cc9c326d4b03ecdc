/// @file etcd_turn.hpp
/// The cluster's own etcd on its path to the release that the Kubernetes release brings: what is done next. Pure.
/// Promise (behaviour U15): patches or one minor version up at a time, by stops that etcd's guide allows; a backup first; one member at a
/// time, the leader last, and none while another is unwell, behind, or has no vote yet; never down, but for a member that does not come up
/// while others still run the version before.
#pragma once

#include <optional>

#include "controllers/common/etcd_release.hpp"
#include "controllers/version_operator/cluster_version.hpp"
#include "harness/client/etcd/etcd_types.hpp"

namespace skidpad::controllers::version_operator {

struct EtcdMember {
  EtcdMember() {}
  std::string name;                  ///< of its pod
  std::string node;
  std::string address;
  std::string image;
  std::optional<EtcdVersion> given;  ///< by its image
  std::optional<EtcdVersion> runs;   ///< as it says itself; none: it does not answer
  bool healthy = false;              ///< it answers, knows a leader, and raises no alarm
  bool leader = false;
  bool learner = false;
  client::Revision revision = 0;
};

struct EtcdSight {
  EtcdSight() {}
  std::vector<EtcdMember> members;      ///< in name order
  std::size_t listed = 0;               ///< in etcd's own list
  std::vector<EtcdVersion> offered;     ///< by all releases
  std::optional<EtcdVersion> goal;      ///< of the release that runs; none: etcd is left alone
  std::optional<WallTime> backup_taken;
  WallTime now{};
  Duration unchanged_for{};             ///< since the status last noted progress, by our own clock; zero while it is blind

  /// The API answers, so there is a quorum. If fewer look well, our look has failed, and it cannot tell which member may be taken away.
  bool is_blind() const;
};

struct EtcdStep {
  enum class Deed {
    nothing,
    wait,
    back_up,
    move_leader,
    replace
  };
  EtcdStep() {}
  EtcdStep(Deed deed, std::string why) : deed(deed), why(std::move(why)) {}
  Deed deed = Deed::nothing;
  EtcdMember member;  ///< of replace and move_leader: the one that changes, or leads
  EtcdMember other;   ///< of move_leader: who leads afterwards
  std::string image;  ///< of replace
  std::string why;
};
std::string_view to_text(EtcdStep::Deed deed);

struct EtcdDecision {
  EtcdDecision() {}
  EtcdStatus status;
  EtcdStep step;
  std::vector<std::pair<std::string, std::string>> tales;  ///< reasons and messages of Events
};
/// @param progress_deadline  a member that is not well again by then does not come up
/// @param ready_min          nor has one come up that was well only for a moment: so long nothing follows its exchange
EtcdDecision decide_etcd(const EtcdStatus& before, const EtcdSight& sight, Duration progress_deadline, Duration ready_min = {});

}  // namespace skidpad::controllers::version_operator
