/// @file explorer.hpp
/// Tries variations of scenarios on all cores, each round in its own process, and shrinks each failure as far as possible.
/// Promise: the number of workers affects only how far a seed gets in the time, not what it finds. Rounds end with this process.
#pragma once

#include "harness/explore/finding.hpp"
#include "harness/explore/real/warm_cluster.hpp"

namespace skidpad::explore {

struct ExploreOptions {
  std::vector<scenario::Scenario> scenarios;
  std::vector<scenario::Scenario> unvaried;  ///< too expensive to vary: they run once, as written
  std::uint64_t seed = 1;
  std::size_t workers = 1;
  std::chrono::seconds time{600};
  std::size_t runs_max = 0;            ///< 0: as many as there is time for
  std::string folder;                  ///< gets a run directory for each finding
  /// The options for experiments. Each round gets its own seed and, on the simulator, a timer profile if none is set here.
  ExperimentOptions experiment;
  TryExperiments try_experiments = try_on_warm_cluster;
  bool is_guided = true;  ///< on the simulator, use the runs as written to aim mishaps and faults at steps
  std::size_t tries_each = 1;          ///< tries of a schedule before it counts as passing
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
  std::vector<std::string> undecided;  ///< scenarios that neither pass nor fail as written, with the reason
  std::set<std::string> moments, triggers;
  /// For each controller, the sites of its observed calls, and whether a mishap has happened at each.
  std::map<std::string, std::map<std::string, bool>> sites;
  double seconds = 0, simulated_seconds = 0, processor_seconds = 0;  ///< the latter two are sums over all runs
};

/// @param progress  called about once a second, and for each finding once it is shrunk or the exploration ends
Exploration explore(const ExploreOptions& options, const std::function<void(const Exploration& so_far, const Finding* found)>& progress);

}  // namespace skidpad::explore
