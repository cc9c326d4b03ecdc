/// @file trial_list.hpp
/// From the calls of undisturbed runs to the trials that are worth making, with the cheap and likely ones first.
#pragma once

#include "harness/operators/trials/call_points.hpp"

namespace skidpad::operators {

struct PlannedTrial {
  std::vector<scenario::Disturbance> disturb;
  bool is_extra = false;  ///< see TrialEntry
  /// Other trials end one step after their disturbance, when the objects are as in undisturbed runs. These show what only the controller's
  /// memory has lost.
  bool needs_all_steps = false;

  std::string name() const;
  /// See OperatorFinding.
  std::string cause() const;
  /// See write_name(); "" unless it spoils or interrupts a call.
  std::string write() const;
};

/// No two have the same name.
std::vector<PlannedTrial> list_trials(const CallPoints& points);

/// From 1. It depends on the trial's name alone.
std::int64_t shard_of_trial(const PlannedTrial& trial, std::int64_t shards);

}  // namespace skidpad::operators
