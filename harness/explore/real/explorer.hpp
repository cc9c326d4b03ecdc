/// @file explorer.hpp
/// Tries variations of scenarios on all cores, each turn in a process of its own, and makes each failure as small as it gets.
/// Promise: what a seed finds does not depend on the number of workers, but for how far they get in the time. Turns end with this process.
#pragma once

#include "harness/explore/finding.hpp"
#include "harness/explore/real/warm_cluster.hpp"

namespace skidpad::explore {

struct ExploreOptions {
  std::vector<scenario::Scenario> scenarios;
  std::vector<scenario::Scenario> unvaried;  ///< too costly for that: they run once, as they are written
  std::uint64_t seed = 1;
  std::size_t workers = 1;
  std::chrono::seconds time{600};
  std::size_t runs_max = 0;            ///< 0: as many as there is time for
  std::string folder;                  ///< gets a run directory for each finding
  /// With which trials are made; each turn has a seed of its own, and on the simulator a profile if there is none here.
  TrialOptions trial;
  TryTrials try_trials = try_on_warm_cluster;
  bool is_guided = true;  ///< by what the runs as written show on the simulator: then there are mishaps and blows, too
  std::size_t tries_each = 1;          ///< of a schedule, before it counts as one that does not fail
  std::size_t shrinking_runs_max = 150;  ///< for each finding
  std::function<bool()> stop_requested = [] { return false; };
};

struct Exploration {
  std::size_t runs = 0;
  std::map<std::string, std::size_t> verdicts;
  struct Open {
    std::size_t count = 0;
    std::string example;               ///< a scenario and its reason
  };
  std::map<std::string, Open> open;    ///< guarantees that left a run unknown
  std::vector<Finding> findings;
  std::vector<std::string> not_tried;  ///< scenarios, with the reason
  std::vector<std::string> undecided;  ///< likewise, that neither pass nor fail as they are written
  std::set<std::string> moments, triggers;
  /// From which each controller was seen to call, and whether a mishap has happened there.
  std::map<std::string, std::map<std::string, bool>> sites;
  double seconds = 0, simulated_seconds = 0, processor_seconds = 0;  ///< the latter two of all runs
};

/// @param progress  called about once a second, and for each finding when it is small, or at the end
Exploration explore(const ExploreOptions& options, const std::function<void(const Exploration& so_far, const Finding* found)>& progress);

}  // namespace skidpad::explore
