/// @file undisturbed_runs.hpp
/// The runs that a trial is compared with in `skidpad run`.
#pragma once

#include "harness/cli/run_command.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::cli {

/// The baselines for the trials among the scenarios of one `skidpad run`.
class UndisturbedRuns {
 public:
  /// Reads --undisturbed. Throws UsageError.
  UndisturbedRuns(const RunCommand& command, std::span<const scenario::FoundScenario> wanted);

  /// Performs the undisturbed runs if the scenario needs a baseline and has none. They run in copies of this process, so call this before a
  /// driver starts. Throws if no baseline can be learned from them.
  void make(const Installation& installation, const scenario::Scenario& scenario);
  void hand_to(scenario::RunPlan& plan) const;
  /// Prints the failures that also occur undisturbed, because the trial is not blamed for them.
  /// @return the combined exit code of the trial and the undisturbed runs
  int with_own_failures(const std::string& file, int code_of_trial) const;

 private:
  RunCommand command_;
  std::map<std::string, operators::Baseline> baselines_;  ///< by scenario file
  std::map<std::string, std::set<std::string>> failures_;  ///< by scenario file: symptoms seen in most of its undisturbed runs
};

std::string undisturbed_failure_line(const std::string& symptom);

}  // namespace skidpad::cli
