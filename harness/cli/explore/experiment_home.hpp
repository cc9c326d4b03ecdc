/// @file experiment_home.hpp
/// Where `skidpad explore` and `skidpad shrink` try things: in the simulator, or with real processes on this machine.
#pragma once

#include "harness/cli/assets.hpp"
#include "harness/explore/real/warm_cluster.hpp"

namespace skidpad::cli {

struct ExperimentHome {
  explore::ExperimentOptions experiment;
  explore::TryExperiments try_experiments = explore::try_on_warm_cluster;
  std::size_t tries_each = 1;                              ///< attempts of a schedule before it counts as not failing
  std::vector<std::string> arguments;                      ///< of `skidpad run`, to repeat an experiment
  runtime::Duration deadline_max = std::chrono::hours(3);  ///< a longer one simulates days, and would occupy a worker for minutes

  std::string repeat_command(const Installation& installation, const std::string& file, std::uint64_t seed) const;
};

/// @param profile  none: drawn for each cluster
ExperimentHome in_simulator(std::optional<scenario::ProfileName> profile);
/// @param profile  none: fast, or what real binaries can keep up with
/// @param place    see experiments_on_processes()
ExperimentHome on_processes(const Installation& installation, std::optional<scenario::ProfileName> profile, const AssetOptions& options,
                            const std::string& place);

/// ", which failed in 2 of 3 runs"; "" for a single run.
std::string rate_of(std::size_t failed, std::size_t runs);
/// ", 1 disturbed call of 37"; "" if the faults hit no calls to begin with.
std::string calls_left(std::size_t calls, std::size_t at_first);
/// Throws UsageError if the folder is not empty.
void make_findings_folder(const std::string& folder);

}  // namespace skidpad::cli
