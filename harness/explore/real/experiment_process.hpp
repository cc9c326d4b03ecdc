/// @file experiment_process.hpp
/// An experiment on the simulator is a process of its own: forked, bounded in time, recorded in memory, and judged before it ends.
#pragma once

#include "harness/explore/real/warm_cluster.hpp"
#include "harness/scenario/running/runner.hpp"

namespace skidpad::explore {

/// The state of the process that runs an experiment.
struct Here {
  int answer = -1;  ///< -1 in the process that creates the cluster, which runs no experiment
  Experiment experiment;
  std::vector<ExperimentResult> branches;  ///< the results so far
  bool is_whole = false;              ///< the cluster has recovered, and branches are being forked
};

/// Forks. Returns true in the child, which continues the run. The parent waits for the child and passes its result to `ended`.
bool fork_experiment(const ExperimentOptions& options, Here& here, const std::function<void(ExperimentResult)>& ended);
/// Reports a branch's result at once, so that it counts however the experiment ends.
void tell_branch(Here& here, ExperimentResult result);
/// @param run  runs in the new process, and must end with SimulatedRun::end()
ExperimentResult in_own_process(const Experiment& experiment, const ExperimentOptions& options, const std::function<void(Here&)>& run);
[[noreturn]] void end_experiment_by(const std::exception& error);

/// The scenario file of a kept experiment, which can be run again from any folder. A scenario is named after its file.
std::string runnable_file(const scenario::Scenario& scenario, const std::string& keep_in);

class SimulatedRun {
 public:
  SimulatedRun(scenario::RunPlan plan, const ExperimentOptions& options)
      : driver_(driver_options(plan, options)),
        recorder_(history_, trace_, metrics_),
        runner_(driver_, std::move(plan), recorder_, unwatched_) {}

  scenario::Runner& runner() { return runner_; }
  history::Recorder& recorder() { return recorder_; }
  runtime::Instant now() { return driver_.world().beat_now(); }
  Work work() { return 2 * driver_.world().event_count() + driver_.world().sent_bytes() / 100; }
  void run() { driver_.run(runner_.run()); }
  void stop() { is_stopped_ = true; }
  /// From here on this process runs the experiment, and `plan` is the plan of its scenario.
  void become(const scenario::RunPlan& plan);
  /// Reports the result to the waiting parent, and exits.
  [[noreturn]] void end(Here& here, std::optional<Survey> survey = std::nullopt);

 private:
  struct Unwatched final : scenario::RunObserver {
    void phase(std::string_view) override {}
    void status(const Json&) override {}
    void note(const std::string&) override {}
  };
  driver::sim::SimDriverOptions driver_options(const scenario::RunPlan& plan, const ExperimentOptions& options);

  bool is_stopped_ = false;
  driver::sim::SimDriver driver_;
  history::MemorySink history_, trace_, metrics_;
  history::Recorder recorder_;
  Unwatched unwatched_;
  scenario::Runner runner_;
  std::string header_;
  Work work_before_ = 0;
  runtime::Instant forked_at_;
};

}  // namespace skidpad::explore
