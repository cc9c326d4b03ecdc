/// @file undisturbed_runs.hpp
/// The runs that a trial is compared with in `skidpad run`.
#pragma once

#include "harness/cli/run_command.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/run_plan.hpp"

namespace skidpad::cli {

/// What the trials among the scenarios of one `skidpad run` are compared with.
class UndisturbedRuns {
 public:
  /// Reads --undisturbed. Throws UsageError.
  UndisturbedRuns(const RunCommand& command, std::span<const scenario::FoundScenario> wanted);

  /// Makes the runs that a scenario lacks, in copies of this process: call it before a driver starts. Throws if nothing can be learned from
  /// them.
  void make(const Installation& installation, const scenario::Scenario& scenario);
  void hand_to(scenario::RunPlan& plan) const;
  /// A trial is not blamed for what goes wrong without it, so that is printed here. @return the exit code of both together
  int with_own_failures(const std::string& file, int code_of_trial) const;

 private:
  RunCommand command_;
  std::map<std::string, operators::Baseline> baselines_;  ///< by scenario file
  std::map<std::string, std::set<std::string>> failures_;  ///< likewise: symptoms of most of its runs
};

std::string undisturbed_failure_line(const std::string& symptom);

}  // namespace skidpad::cli
