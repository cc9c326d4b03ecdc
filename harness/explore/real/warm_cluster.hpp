/// @file warm_cluster.hpp
/// One simulated cluster, made once and then forked: each trial goes on from there in a process of its own, so that it costs only what it
/// breaks. A recovered cluster, or one at a step of its repair, is forked again, for trials that differ in their ends alone. Promise: a
/// trial records the bytes that `skidpad run` records for its scenario and the same seed. A trial that ends badly, or not at all, ends
/// alone, and none outlives this process.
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
#include "harness/explore/turns.hpp"
#include "harness/scenario/run_plan.hpp"

namespace skidpad::explore {

struct TrialOptions {
  std::uint64_t seed = 1;
  std::optional<scenario::ProfileName> profile;  ///< none: the scenario's, or that of the simulator
  std::string skidpad_version;
  std::chrono::seconds time_max{60};  ///< of processor time; a trial that needs more is given up
  scenario::DriverName driver = scenario::DriverName::sim;
  bool eased = false;                             ///< timers that real components can keep
  std::map<std::string, history::Binary> binaries;  ///< of the driver `process`
  std::map<std::string, cluster::Component> etcd_releases;  ///< likewise, by version
  /// Programs in place of the bundled ones: a planted mistake.
  std::map<std::string, runtime::sim::SimProgram> programs;
  std::shared_ptr<const catalog::Blueprint> blueprint;  ///< of the template that the cluster is made from; null: none
  std::string template_flags;                           ///< that name it in a command, beginning with a space
};

struct TrialResult {
  std::string verdict;               ///< pass, fail, unknown, not_applicable; or crashed, too_long
  std::vector<std::string> failed;   ///< guarantees
  std::string reason;                ///< of the first; what a crashed one said
  std::set<std::string> moments;     ///< see moments.hpp
  std::map<std::string, std::size_t> triggers;  ///< that the run came to, with the number of faults that were made before
  std::vector<std::string> last_steps;
  CallsHit calls_hit;
  Survey survey;                     ///< where one was asked for
  std::string digest;                ///< of what was recorded
  std::string directory;             ///< where it is kept; "" if it is not
  double simulated_seconds = 0;  ///< without what had passed when it was forked
  double processor_seconds = 0;
  Work work = 0;                     ///< like the processor's time, without that of its branches
  std::vector<TrialResult> branches;  ///< of the trial's branches, as far as it came to them; in a calm, to the first that was in vain
  std::size_t place = 0;              ///< of a branch, among those of its trial

  bool is_finding() const { return verdict == "fail" || verdict == "crashed"; }
  bool breaks(const std::string& guarantee) const {
    return is_finding() && std::find(failed.begin(), failed.end(), guarantee) != failed.end();
  }
};

struct Trial {
  scenario::Scenario scenario;
  std::string keep_in;               ///< the run directory if it fails; "": it is not kept
  /// Scenarios that begin with the same faults and wait for the same recovery, then for no longer than this one; the shortest wait first.
  /// There they go on from this trial, which costs only their ends. Or each has one fault more, with `when` and `latest`, and goes off at
  /// its trigger unless that of this one comes first.
  std::vector<scenario::Scenario> branches;
  std::size_t shared = 0;  ///< number of these faults
  Work branches_work_max = std::numeric_limits<Work>::max();  ///< when they have cost so much, no further one is begun
  bool is_variation = true;
};

/// None when there were enough.
using NextTrial = std::function<std::optional<Trial>()>;
/// How a result goes from one process to another, without its branches.
Json to_json(const TrialResult& result);
TrialResult trial_result_from(const Json& json);

using TrialEnded = std::function<void(const Trial& trial, TrialResult result)>;

/// Tries one scenario after the other. They may differ from `base` in faults, deadline and expectations.
/// @return  why none can be tried; "" if they can
using TryTrials =
    std::function<std::string(const scenario::Scenario& base, const TrialOptions& options, const NextTrial& next, const TrialEnded& ended)>;

/// Makes the cluster of `base` once, and tries them all on it. If making it breaks a guarantee, or there are mishaps, each trial begins at
/// the start.
std::string try_on_warm_cluster(const scenario::Scenario& base, const TrialOptions& options, const NextTrial& next,
                                const TrialEnded& ended);

/// A simulated run with a cluster of its own, in a process of its own.
TrialResult try_from_start(const Trial& trial, const TrialOptions& options);

/// What a recorded run comes to: verdict, reason, moments.
/// @param is_variation  then its faults may add up to more than anybody can repair; otherwise the verdict is that of `skidpad run`
TrialResult result_of(const history::RunRecord& record, bool is_variation = true);

/// What a trial is planned with.
/// @param keep_in  as of Trial: the record says how to repeat the run from there
scenario::RunPlan plan_trial(scenario::Scenario scenario, const TrialOptions& options, const std::string& keep_in = "");

}  // namespace skidpad::explore
