/// @file recovery.hpp
/// When each layer noticed a fault, decided, acted, converged and was whole again: from recorded events alone.
/// A layer's level is the number of its healthy objects (or what `level` events say); it is whole at the level it had when the
/// first fault was injected. A layer whose level never sank is undisturbed and has no phases.
#pragma once

#include <array>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/check/floor.hpp"
#include "harness/check/interval.hpp"

namespace skidpad::check {

class JudgedRun;

enum class Phase { detected, decided, acted, converged, redundancy_back };
inline constexpr Phase phases[] = {Phase::detected, Phase::decided, Phase::acted, Phase::converged, Phase::redundancy_back};
std::string_view name(Phase phase);

struct Milestone {
  Duration time{};           ///< run time, not since the fault
  std::string evidence;      ///< the event it was read from, in words
};

struct LayerRecovery {
  std::string layer;
  bool disturbed = false;
  std::int64_t wanted = 0;   ///< the level when the first fault was injected
  std::int64_t lowest = 0;   ///< from then on
  std::int64_t last = 0;
  std::map<Phase, Milestone> milestones;
  std::vector<std::pair<Duration, std::int64_t>> levels;  ///< every change, from the start of the run
  bool is_judged = false;    ///< it was watched, and the scenario wants it whole again
  std::vector<Interval> lacking;  ///< from the first fault on: when it had less than wanted
  bool is_whole = true;      ///< at the end
};

struct Recovery {
  std::optional<Duration> injected;              ///< the first fault
  std::string primary_layer;                     ///< where its kind is felt first
  std::vector<LayerRecovery> layers;             ///< in the order of history::layers, then others by name
  std::map<Phase, Milestone> milestones;         ///< of the run: first three from the primary layer, last two the latest of all
  std::optional<Duration> steady_again;          ///< begin of the unbroken steady state with which the run ended
  std::vector<Interval> pauses;                  ///< the cluster had recovered and the next fault waited, or the clocks leapt
  bool is_disturbed = false;                     ///< the steady state was left, a layer lacked something, or a user waited
  std::vector<std::string> missing;              ///< what had not come back at the end, for people
  std::optional<Duration> recovered;             ///< when the last of these came back; none if one did not, or if nothing was disturbed
  std::optional<Duration> recovery_time;         ///< from the first fault to then, without pauses

  /// From the first fault to a run time, without pauses. Only if there was a fault.
  Duration since_fault(Duration time) const;
};

/// Reads the run's events, faults and probes.
Recovery recovery_of(const JudgedRun& run);

/// The judged limit of the recovery time: the least of the deadline and factor * shortest floor + slack, the latter never below
/// what the timers alone may take, since that verdict would depend on luck. None when neither is set.
std::optional<Duration> recovery_limit(const history::Expectations& expectations, const std::optional<Floor>& floor);

/// The run time at which that limit is reached; none if the run ends before.
std::optional<Duration> recovery_due(const JudgedRun& run);

/// The layer by name, or nullptr.
const LayerRecovery* find_layer(const Recovery& recovery, std::string_view layer);

}  // namespace skidpad::check
