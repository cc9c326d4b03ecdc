/// @file decision.hpp
/// What becomes of an upgrade: whether one begins, goes on, waits, turns back or is done, and what the ClusterVersion says of it. Pure.
/// A new minor version that can behave as the one before does so at first, for a proving time: until then it can be taken back whatever it
/// stores. Promise (behaviours U1, U7 to U11, U13, U20): status.version is written only when everything runs it; a release that fails is
/// taken back as far as the stored data allows, and not tried again until somebody asks for it; all that is remembered is in the status.
///
/// After a change of leader, or a long gap between reconciles, at least half of the progress deadline is left. The deadline keeps running
/// while the upgrade waits for a node if the release was started in a component other than the kubelets and none of its new instances
/// serves.
#pragma once

#include "controllers/version_operator/plan.hpp"

namespace skidpad::controllers::version_operator {

struct Policy {
  Duration progress_deadline = std::chrono::minutes(10);  ///< without one more instance by then, the release has failed
  std::int64_t restarts_max = 4;                          ///< of an exchanged instance that does not serve
  Duration proving_time = std::chrono::hours(1);          ///< of the first of two steps, once all of it is done; 0: there is only one
  /// An exchanged API server or member of etcd counts once it has been well for so long.
  Duration ready_min = std::chrono::seconds(10);
  Duration proving_time_of(const Spec& spec) const { return spec.proving_time.value_or(proving_time); }
};

/// An Event on the ClusterVersion, told once its status is written.
struct Tale {
  Tale(std::string reason, std::string message, bool warning = false)
      : reason(std::move(reason)), message(std::move(message)), warning(warning) {}
  std::string reason;
  std::string message;
  bool warning;
};

struct Decision {
  Decision() {}
  Status status;            ///< to be written before the step is carried out
  std::vector<Tale> tales;
  Step step;
  EtcdStep etcd_step;
  ExtrasStep extras_step;
  std::optional<Version> wish;  ///< of an automatic cluster: to be written as what is desired
};

/// What keeps an upgrade from being taken back; "" if nothing does.
std::string obstacle_behind(const Releases& releases, const Upgrade& upgrade);

Decision decide(const Policy& policy, const Observation& seen);

}  // namespace skidpad::controllers::version_operator
