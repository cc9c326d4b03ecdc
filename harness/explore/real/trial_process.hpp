/// @file trial_process.hpp
/// A trial on the simulator is a process of its own: forked, bounded in time, recorded in memory, and judged before it ends.
#pragma once

#include "harness/explore/real/warm_cluster.hpp"
#include "harness/scenario/runner.hpp"

namespace skidpad::explore {

/// Of the process that is the trial.
struct Here {
  int answer = -1;  ///< -1 where the cluster is made, and in no trial
  Trial trial;
  std::vector<TrialResult> branches;  ///< so far
  bool is_whole = false;              ///< again, and branches go off
};

/// A new process goes on with the run: there, true is returned. The old one waits for its end and is told the result.
bool fork_trial(const TrialOptions& options, Here& here, const std::function<void(TrialResult)>& ended);
/// At once, so that it counts however its trial ends.
void tell_branch(Here& here, TrialResult result);
/// @param run  in the new process; it ends with SimulatedRun::end()
TrialResult in_own_process(const Trial& trial, const TrialOptions& options, const std::function<void(Here&)>& run);
[[noreturn]] void end_trial_by(const std::exception& error);

/// The scenario of a trial that is kept, to be run again from any folder: a scenario has the name of its file.
std::string runnable_file(const scenario::Scenario& scenario, const std::string& keep_in);

class SimulatedRun {
 public:
  SimulatedRun(scenario::RunPlan plan, const TrialOptions& options)
      : driver_(driver_options(plan, options)),
        recorder_(history_, trace_, metrics_),
        runner_(driver_, std::move(plan), recorder_, unwatched_) {}

  scenario::Runner& runner() { return runner_; }
  history::Recorder& recorder() { return recorder_; }
  runtime::Instant now() { return driver_.world().beat_now(); }
  Work work() { return 2 * driver_.world().event_count() + driver_.world().sent_bytes() / 100; }
  void run() { driver_.run(runner_.run()); }
  void stop() { is_stopped_ = true; }
  /// From here on this process is the trial, and `plan` that of its scenario.
  void become(const scenario::RunPlan& plan);
  /// Tells the process that waits for it.
  [[noreturn]] void end(Here& here, std::optional<Survey> survey = std::nullopt);

 private:
  struct Unwatched final : scenario::RunObserver {
    void phase(std::string_view) override {}
    void status(const Json&) override {}
    void note(const std::string&) override {}
  };
  driver::sim::SimDriverOptions driver_options(const scenario::RunPlan& plan, const TrialOptions& options);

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
