/// @file decision.hpp
/// Decides whether an upgrade begins, continues, waits, rolls back or is done, and what the ClusterVersion reports about it. Pure.
/// A new minor version that can emulate the previous one does so first, for a proving time. During that time it can be rolled back
/// regardless of its storage format.
/// Promise (behaviours U1, U7 to U11, U13, U20): status.version is written only when everything runs it. A release that fails is rolled
/// back as far as the stored data allows, and not tried again until somebody asks for it. All state is kept in the status.
///
/// After a change of leader, or a long gap between reconciles, at least half of the progress deadline is left. The deadline keeps running
/// while the upgrade waits for a node if the release was started in a component other than the kubelets and none of its new instances
/// serves.
#pragma once

#include "controllers/version_operator/plan.hpp"

namespace skidpad::controllers::version_operator {

struct Policy {
  Duration progress_deadline = std::chrono::minutes(10);  ///< the release fails if no further instance is upgraded in this time
  std::int64_t restarts_max = 4;                          ///< for a replaced instance that does not serve
  Duration proving_time = std::chrono::hours(1);          ///< starts when the first of two stages is complete; 0: only one stage
  /// A replaced API server or etcd member counts once it has been healthy for this long.
  Duration ready_min = std::chrono::seconds(10);
  Duration proving_time_of(const Spec& spec) const { return spec.proving_time.value_or(proving_time); }
};

/// An Event on the ClusterVersion, recorded once its status is written.
struct PendingEvent {
  PendingEvent(std::string reason, std::string message, bool warning = false)
      : reason(std::move(reason)), message(std::move(message)), warning(warning) {}
  std::string reason;
  std::string message;
  bool warning;
};

struct Decision {
  Decision() {}
  Status status;            ///< to be written before the step is carried out
  std::vector<PendingEvent> events;
  Step step;
  EtcdStep etcd_step;
  ExtrasStep extras_step;
  std::optional<Version> request;  ///< with automatic upgrades: the version to write to spec.desired
};

/// What prevents a rollback of the upgrade; "" if nothing does.
std::string obstacle_behind(const Releases& releases, const Upgrade& upgrade);

Decision decide(const Policy& policy, const Observation& seen);

}  // namespace skidpad::controllers::version_operator
