/// @file trial_list.hpp
/// Derives the trials that are worth running from the calls of undisturbed runs. Cheap trials that are likely to fail come first.
#pragma once

#include "harness/operators/trials/call_points.hpp"

namespace skidpad::operators {

struct PlannedTrial {
  std::vector<scenario::Disturbance> disturb;
  bool is_extra = false;  ///< see TrialEntry
  /// Other trials end one step after their disturbance, if the objects are then as in undisturbed runs. A trial that runs all steps can
  /// also show state that was lost only from the controller's memory.
  bool needs_all_steps = false;

  std::string name() const;
  /// See OperatorFinding.
  std::string cause() const;
  /// See write_name(); "" unless the trial fails or interrupts a call.
  std::string write() const;
};

/// No two have the same name.
std::vector<PlannedTrial> list_trials(const CallPoints& points);

/// Shards are numbered from 1. The shard depends only on the trial's name.
std::int64_t shard_of_trial(const PlannedTrial& trial, std::int64_t shards);

}  // namespace skidpad::operators
