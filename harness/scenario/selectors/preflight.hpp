/// @file preflight.hpp
/// Tries the selectors, steps and `when` maps of all faults on the cluster, before the first fault and without changing anything.
#pragma once

#include "harness/scenario/steps/awaited_watch.hpp"
#include "harness/scenario/steps/object_steps.hpp"

namespace skidpad::scenario {

/// The helpers for faults that name objects of the cluster. They make no API call for any other fault.
struct ObjectAccess {
  explicit ObjectAccess(RunContext& run)
      : aimer(*run.admin, run.plan, run.assets.plan, run.driver.existing()), steps(run, aimer), awaited(run) {}
  Aimer aimer;
  ObjectSteps steps;
  AwaitedWatch awaited;
};

/// Whether the objects that this fault names may be missing before the first fault, because a step comes earlier or something is waited
/// for.
bool may_appear_later(const Scenario& scenario, std::size_t index);

/// Ends the run with RunContext::refuse() at the first mistake.
Task<void> check_before_faults(RunContext& run, ObjectAccess& access, Situation situation, fault::Scene scene);

}  // namespace skidpad::scenario
