/// @file trial_disturbances.hpp
/// Makes the disturbances of a trial, and records each as a fault.
/// Promise: one that never happened is recorded as not made, so the run cannot pass.
#pragma once

#include "harness/driver/proxy/call_proxy.hpp"
#include "harness/scenario/run_context.hpp"

namespace skidpad::operators {

using runtime::Task;

class TrialDisturbances {
 public:
  /// Null if the run is no trial, or has no controller behind a proxy. It must outlive the proxies.
  static std::unique_ptr<TrialDisturbances> make(scenario::RunContext& run);
  virtual ~TrialDisturbances() = default;

  /// Just before that entry of `faults` is made. @param step  counted from 1
  virtual Task<void> begin_step(std::uint32_t step) = 0;
  /// The cluster is not at rest meanwhile. It ends by itself.
  virtual bool is_under_way() const = 0;
  /// The step has come to rest. True if a disturbance has waited for that and is now under way, so that the rest is still to come.
  virtual bool go_on_at_rest() = 0;
  /// The controller is kept from seeing this step until a later one is made, so its end cannot equal the undisturbed one.
  virtual bool hides_step() const = 0;
  /// Nothing that happened later would be judged. Undoes what still lasts; may be repeated.
  virtual Task<void> end() = 0;
};

}  // namespace skidpad::operators
