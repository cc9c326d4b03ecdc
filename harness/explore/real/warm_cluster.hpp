/// @file warm_cluster.hpp
/// One simulated cluster, created once and then forked. Each experiment continues from there in its own process, and so pays only for its
/// own faults. For experiments that differ only in their endings, the cluster is forked again after a recovery, or at a step of its repair.
/// Promise: an experiment records the bytes that `skidpad run` records for its scenario and the same seed. An experiment that crashes or
/// hangs affects no other, and none outlives this process.
#pragma once

#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "harness/driver/sim/sim_driver.hpp"
#include "harness/explore/call_survey.hpp"
#include "harness/explore/fewer_calls.hpp"
#include "harness/explore/rounds.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::explore {

struct ExperimentOptions {
  std::uint64_t seed = 1;
  std::optional<scenario::ProfileName> profile;  ///< none: the scenario's, or that of the simulator
  std::string skidpad_version;
  std::chrono::seconds time_max{60};  ///< CPU time; an experiment that needs more is abandoned
  scenario::DriverName driver = scenario::DriverName::sim;
  bool eased = false;  ///< timers that real components can keep
  std::map<std::string, history::Binary> binaries;  ///< for the driver `process`
  std::map<std::string, cluster::Component> etcd_releases;  ///< for the driver `process`, by version
  /// Programs that replace the bundled ones, to plant a bug.
  std::map<std::string, runtime::sim::SimProgram> programs;
  std::shared_ptr<const catalog::Blueprint> blueprint;  ///< the cluster's template; null = none
  std::string template_flags;  ///< the command-line flags that name the template, beginning with a space
};

struct ExperimentResult {
  std::string verdict;  ///< pass, fail, unknown, not_applicable; or crashed, too_long
  std::vector<std::string> failed;  ///< guarantees
  std::string reason;  ///< for the first failed guarantee; after a crash, the experiment's output
  std::set<std::string> moments;  ///< see moments.hpp
  std::map<std::string, std::size_t> triggers;  ///< the triggers reached, each with the number of faults injected before it
  std::vector<std::string> last_steps;
  CallsHit calls_hit;
  Survey survey;  ///< only if a survey was requested
  std::string digest;  ///< of the recorded data
  std::string directory;  ///< where it is kept; "" if it is not
  double simulated_seconds = 0;  ///< excludes the time before the fork
  double processor_seconds = 0;
  Work work = 0;  ///< like the CPU time, excludes the experiment's branches
  /// The results of the branches that the experiment reached. Branches during an idle period stop after the first that was in vain.
  std::vector<ExperimentResult> branches;
  std::size_t place = 0;  ///< for a branch: its index among the experiment's branches

  bool is_finding() const { return verdict == "fail" || verdict == "crashed"; }
  bool breaks(const std::string& guarantee) const {
    return is_finding() && std::find(failed.begin(), failed.end(), guarantee) != failed.end();
  }
};

struct Experiment {
  scenario::Scenario scenario;
  std::string keep_in;  ///< the run directory if it fails; "": it is not kept
  /// Scenarios that are forked from this experiment, so that only their endings cost time. Either they begin with the same faults, wait for
  /// the same recovery, and then stay idle no longer than this experiment, sorted by the shortest wait first. Or each has one more fault,
  /// with `when` and `latest`, and is forked at its trigger unless this experiment's trigger comes first.
  std::vector<scenario::Scenario> branches;
  std::size_t shared = 0;  ///< the number of faults that the branches share
  Work branches_work_max = std::numeric_limits<Work>::max();  ///< no further branch starts once they have cost this much
  bool is_variation = true;
};

/// Returns none when there are no more experiments.
using NextExperiment = std::function<std::optional<Experiment>()>;
/// How a result goes from one process to another, without its branches.
Json to_json(const ExperimentResult& result);
ExperimentResult experiment_result_from(const Json& json);

using ExperimentEnded = std::function<void(const Experiment& experiment, ExperimentResult result)>;

/// Tries one scenario after the other. They may differ from `base` in faults, deadline and expectations.
/// @return  why none can be tried; "" if they can
using TryExperiments = std::function<std::string(const scenario::Scenario& base, const ExperimentOptions& options,
                                                 const NextExperiment& next, const ExperimentEnded& ended)>;

/// Creates the cluster of `base` once, and runs all experiments on it. If the creation breaks a guarantee, or there are mishaps, each
/// experiment runs from the start.
std::string try_on_warm_cluster(const scenario::Scenario& base, const ExperimentOptions& options, const NextExperiment& next,
                                const ExperimentEnded& ended);

/// A simulated run with a cluster of its own, in a process of its own.
ExperimentResult try_from_start(const Experiment& experiment, const ExperimentOptions& options);

/// Judges a recorded run: verdict, reason, moments.
/// @param is_variation  if true, its faults may add up to more than any controller can repair; otherwise the verdict is that of `skidpad
/// run`
ExperimentResult result_of(const history::RunRecord& record, bool is_variation = true);

/// The plan for an experiment.
/// @param keep_in  see Experiment::keep_in; the record says how to repeat the run from there
scenario::RunPlan plan_experiment(scenario::Scenario scenario, const ExperimentOptions& options, const std::string& keep_in = "");

}  // namespace skidpad::explore
