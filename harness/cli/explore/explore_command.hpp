/// @file explore_command.hpp
/// `skidpad explore` and `skidpad shrink`: failures that nobody wrote a scenario for, and the smallest scenario that shows one.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/assets.hpp"
#include "harness/cli/installation.hpp"
#include "harness/cli/night/matrix_job.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

struct ExploreCommand {
  std::vector<std::string> scenarios;  ///< names or files; empty: all that are bundled
  std::optional<std::string> time;
  std::uint64_t seed = 1;
  std::optional<scenario::DriverName> driver;  ///< none: one that can run the scenarios
  AssetOptions assets;                 ///< of driver `process`
  bool until_found = false;
  std::optional<std::size_t> shrink_runs;  ///< none: what suits the driver
  std::string own_controller;          ///< see RunCommand
  /// None: a profile that suits many runs, and occasionally the long timers of real clusters. With real processes, timers that they can
  /// keep up with.
  std::optional<scenario::ProfileName> profile;
  std::size_t runs = 0;                ///< 0: as many as there is time for
  std::size_t jobs = 0;                ///< 0: one for each processor, or one alone with real processes
  std::string out = "run/explore";
  bool quiet = false;
  // Options for the trials of an operator.
  bool trials = false;            ///< use trials even for a scenario that would otherwise be varied
  std::vector<std::string> only;  ///< kinds of side fault; empty: all
  bool no_extras = false;
  bool dry_run = false;
  std::string confirm_on;         ///< folder of a real API server, or "none"; "" = wherever one is found
  std::string known;              ///< file of known findings
  night::Shard shard;
  bool is_pod_of_job = false;
  std::string upload;             ///< "s3://BUCKET/PATH"
  bool in_cluster = false;        ///< as an Indexed Job
  ClusterAccess access;
  night::JobOptions job;
  std::string flag_of_trials;     ///< one of these flags that the user gave, such as "--known"; "" = none
};

/// Without `time`: ten minutes, or as long as `runs` take. Throws UsageError.
std::chrono::seconds time_for(const ExploreCommand& command);

/// Exit code: 0 if nothing failed, 1 for findings, 2 if nothing could be tried.
int explore_scenarios(const Installation& installation, const ExploreCommand& command);

struct ShrinkCommand {
  std::string directory;  ///< of a run that failed
  std::string out;        ///< "" = the directory's name with -small
  std::optional<std::string> time;  ///< none: no limit
};

/// Exit code: 1 if the run still fails, as it should; 2 if it does not.
int shrink_run(const Installation& installation, const ShrinkCommand& command);

}  // namespace skidpad::cli
