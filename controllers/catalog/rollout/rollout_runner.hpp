/// @file rollout_runner.hpp
/// The catalog controller's work in a cluster that was made from a template: it reads the cluster's state, calls decide_rollout(), and
/// carries out the decision.
/// Promise: nothing is written before the status says which batch it belongs to. Intervals and deadlines count only time in which this
/// leader saw the cluster, by its own steady clock, so a new leader may wait longer but never less.
#pragma once

#include "controllers/catalog/decision.hpp"
#include "controllers/catalog/rollout/blueprint_store.hpp"
#include "controllers/catalog/rollout/cluster_access.hpp"
#include "controllers/catalog/rollout/lifeline.hpp"
#include "controllers/catalog/rollout/rollout.hpp"
#include "harness/client/controller_host.hpp"

namespace skidpad::controllers::catalog {

struct RolloutSettings {
  client::machines::MachineProviderClientOptions provider;
  std::string directory;
  Duration deadline{};
  Duration settle_time{};
};

class RolloutRunner {
 public:
  RolloutRunner(client::ControllerHost& host, RolloutSettings settings);

  runtime::Task<void> guard_api() { return lifeline_.run(); }
  void begin_to_lead() { timed_.reset(); }
  /// The answers that the running version was given.
  runtime::Task<Result<templates::Answers>> given_answers();

  /// Sets Observation::whole.
  runtime::Task<Result<void>> look(Observation& seen);
  /// Call before the decision's status is saved.
  runtime::Task<Result<void>> prepare(const Observation& seen, const Decision& decision);
  /// Call after the decision's status is saved.
  runtime::Task<Result<void>> carry_out(const Decision& decision);

 private:
  Result<void> decide_step(RolloutInput in, const RolloutProgress& progress, WholeView& view);

  runtime::Runtime& runtime_;
  RolloutSettings settings_;
  client::machines::MachineProviderClient provider_;
  BlueprintStore store_;
  ClusterAccess cluster_;
  Lifeline lifeline_;
  std::optional<RolloutDecision> decided_;  ///< the decision of this reconcile
  std::optional<RolloutDecision> timed_;    ///< the last decision, which the timers refer to
  runtime::Instant looked_{};
  Duration stuck_for_{}, held_for_{}, resting_for_{};
};

}  // namespace skidpad::controllers::catalog
