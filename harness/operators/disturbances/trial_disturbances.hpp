/// @file trial_disturbances.hpp
/// Injects the disturbances of a trial, and records each as a fault.
/// Promise: a disturbance that never happened is recorded as not made, so the run cannot pass.
#pragma once

#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators {

class TrialDisturbances {
 public:
  /// There are no disturbances if the run is not a trial, or has no controller behind a proxy. This object must outlive the proxies.
  explicit TrialDisturbances(scenario::RunContext& run);

  /// Called just before that entry of `faults` is carried out.
  /// @param step  counted from 1
  Task<void> begin_step(std::uint32_t step);
  /// While a disturbance is under way, the cluster does not count as at rest. The disturbance ends by itself.
  bool is_under_way() const;
  /// Called when the step has come to rest. True if a disturbance was waiting for that and is now under way, so that the cluster must come
  /// to rest again.
  bool go_on_at_rest();
  /// Whether the controller is kept from seeing this step until a later one is made. The step's end state then cannot equal the undisturbed
  /// one.
  bool hides_step() const;
  /// Ends all disturbances, since nothing that happened later would be judged. Undoes what is still in effect; may be called repeatedly.
  Task<void> end();

 private:
  TrialCalls& calls_of(const std::string& controller) { return calls_.try_emplace(controller, run_.runtime, run_.admin).first->second; }

  scenario::RunContext& run_;
  fault::InForce in_force_;
  std::map<std::string, TrialCalls> calls_;
  std::vector<std::unique_ptr<Disturber>> disturbers_;
  runtime::StopState unstoppable_;
  runtime::TaskGroup tasks_{unstoppable_};
};

}  // namespace skidpad::operators
