/// @file trial_disturbances.hpp
/// Makes the disturbances of a trial, and records each as a fault.
/// Promise: one that never happened is recorded as not made, so the run cannot pass.
#pragma once

#include "harness/operators/disturbances/disturber.hpp"

namespace skidpad::operators {

class TrialDisturbances {
 public:
  /// There are none if the run is no trial, or has no controller behind a proxy. It must outlive the proxies.
  explicit TrialDisturbances(scenario::RunContext& run);

  /// Just before that entry of `faults` is made. @param step  counted from 1
  Task<void> begin_step(std::uint32_t step);
  /// The cluster is not at rest meanwhile. It ends by itself.
  bool is_under_way() const;
  /// The step has come to rest. True if a disturbance has waited for that and is now under way, so that the rest is still to come.
  bool go_on_at_rest();
  /// The controller is kept from seeing this step until a later one is made, so its end cannot equal the undisturbed one.
  bool hides_step() const;
  /// Nothing that happened later would be judged. Undoes what still lasts; may be repeated.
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
