/// @file etcd_upgrade.hpp
/// Decides the next step in upgrading the cluster's own etcd to the version that the Kubernetes release includes. Pure.
/// Promise (behaviour U15): patches or one minor version up at a time, through the intermediate versions that etcd's guide allows. A backup
/// comes first. One member is replaced at a time, the leader last, and none while another is unhealthy, behind, or has no vote yet. There
/// is no downgrade, except for a member that does not come up while others still run the previous version.
#pragma once

#include <optional>

#include "controllers/common/etcd_release.hpp"
#include "controllers/version_operator/cluster_version.hpp"
#include "harness/client/etcd/etcd_types.hpp"

namespace skidpad::controllers::version_operator {

struct EtcdMember {
  EtcdMember() {}
  std::string name;  ///< of its pod
  std::string node;
  std::string address;
  std::string image;
  std::optional<EtcdVersion> given;  ///< according to its image
  std::optional<EtcdVersion> runs;  ///< as it reports itself; none: it does not answer
  bool healthy = false;  ///< it answers, knows a leader, and raises no alarm
  bool leader = false;
  bool learner = false;
  client::Revision revision = 0;
};

struct ObservedEtcd {
  ObservedEtcd() {}
  std::vector<EtcdMember> members;  ///< in name order
  std::size_t listed = 0;  ///< the number of members in etcd's own list
  std::vector<EtcdVersion> offered;  ///< the versions that all releases offer
  std::optional<EtcdVersion> goal;  ///< the version in the running release; none: etcd is left alone
  std::optional<WallTime> backup_taken;
  WallTime now{};
  Duration unchanged_for{};  ///< since the status last noted progress, by our own clock; zero while is_blind()

  /// Whether the observation is unusable. The API answers, so there is a quorum. If fewer members than that look healthy, the check has
  /// failed, and cannot show which member may be stopped.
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
  EtcdMember member;  ///< for replace and move_leader: the member to replace, or the leader
  EtcdMember other;  ///< for move_leader: the next leader
  std::string image;  ///< for replace
  std::string why;
};
std::string_view to_text(EtcdStep::Deed deed);

struct EtcdDecision {
  EtcdDecision() {}
  EtcdStatus status;
  EtcdStep step;
  std::vector<std::pair<std::string, std::string>> events;  ///< reasons and messages of Events
};
/// @param progress_deadline  a member that is not healthy again within this time has failed
/// @param ready_min  a replaced member must stay healthy for this long before the next step
EtcdDecision decide_etcd(const EtcdStatus& before, const ObservedEtcd& observation, Duration progress_deadline, Duration ready_min = {});

}  // namespace skidpad::controllers::version_operator
