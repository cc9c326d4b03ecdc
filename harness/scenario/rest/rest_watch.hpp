/// @file rest_watch.hpp
/// Waits until a cluster is at rest after a step, and records that.
/// Promise: a state that differs from the undisturbed one is recorded only after the trial's patience, counted in time in which no process
/// had work. Limits: without undisturbed runs to compare with, a controller that pauses for longer than the quiet time seems at rest.
#pragma once

#include "harness/scenario/running/steady_state_watch.hpp"

namespace skidpad::scenario {

class RestWatch : public Watcher {
 public:
  using Watcher::Watcher;
  /// Adds one to the run's watchers, if it is a trial or has `when: at_rest`. Otherwise null. Defined in harness/suites/registry.cpp.
  static RestWatch* add_to(RunContext& run, SteadyStateWatch& steady_state);
  /// Null if none was added.
  static RestWatch* of(const RunContext& run) {
    for (const auto& watcher : run.watchers) {
      if (auto* const found = dynamic_cast<RestWatch*>(watcher.get())) return found;
    }
    return nullptr;
  }

  /// @param step  counted from 1
  virtual Task<void> begin_step(std::size_t step) = 0;
  virtual void note_step_on(const client::ResourceType& type, const Json& object, bool is_new) = 0;
  /// Waits for rest after the step that began last. Does nothing if that step has had its rest, or the run has given up.
  /// @param is_recovering  the cluster is not at rest while this returns true; may be null
  virtual Task<void> await_rest(Instant not_before, std::function<bool()> is_recovering) = 0;
  /// A disturbance keeps the controller from seeing the step, so the cluster cannot recover from it yet.
  virtual bool is_hidden() const = 0;
  /// Why the run makes no further step, and awaits nothing more; "" if it goes on.
  virtual const std::string& given_up() const = 0;
  /// Undoes the disturbances that are still active. May be repeated.
  virtual Task<void> end_disturbances() = 0;
};

}  // namespace skidpad::scenario
