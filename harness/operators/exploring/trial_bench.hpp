/// @file trial_bench.hpp
/// The runs of one scenario's trials on one kind of cluster, and what its undisturbed runs have shown so far.
#pragma once

#include "harness/operators/baseline/baseline.hpp"
#include "harness/operators/trials/trial_queue.hpp"
#include "harness/runtime/real/child_runs.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::operators {

struct TrialJob {
  runtime::ChildRun child;
  std::string directory;  ///< relative to the exploration's folder
  std::function<void(int code)> ended;
  bool is_confirmation = false;
};

class TrialBench {
 public:
  static constexpr std::size_t undisturbed_min = 3;
  using Ended = std::function<void(const TrialOutcome&)>;

  struct Setup {
    std::string executable;
    scenario::Scenario scenario;
    std::string folder;                  ///< of the exploration
    std::vector<std::string> arguments;  ///< of `skidpad run`
    std::string baseline_name;
    std::uint64_t seed = 1;
    bool confirms = false;  ///< this bench confirms the findings of another
  };

  /// @param runs  counts and numbers the runs of all benches
  TrialBench(Setup setup, std::int64_t& runs) : setup_(std::move(setup)), runs_(runs) {}

  /// Another undisturbed run, if fewer than `wanted` have begun. When the last has ended, the baseline is learned again.
  std::optional<TrialJob> undisturbed(std::size_t wanted, Ended ended);
  /// Learns from the undisturbed runs of an earlier invocation. False if too few of them still exist.
  bool recall(const std::vector<std::string>& directories);
  // These need a baseline.
  TrialJob trial(const PlannedTrial& trial, Ended ended);
  /// An undisturbed run that keeps watching after that step.
  /// @param ended  receives the step's Rested event, if the run got that far
  TrialJob listening(std::int64_t step, std::chrono::seconds linger, std::function<void(const std::optional<history::Rested>&)> ended);

  const std::optional<Baseline>& baseline() const { return baseline_; }
  bool is_learning() const { return learning_ > 0; }
  const std::vector<history::RunRecord>& records() const { return records_; }
  /// The directories of records().
  const std::vector<std::string>& directories() const { return directories_; }
  /// Why there will be no baseline; "" while there may be one.
  const std::string& obstacle() const { return obstacle_; }
  /// What the first undisturbed run has printed about a controller that keeps crashing; "" if nothing.
  std::string crash_so_far() const;

 private:
  TrialJob job_of(const scenario::Scenario& scenario);
  TrialJob compared_job_of(const scenario::Scenario& scenario);
  void learn_from(const TrialOutcome& outcome);
  void learn();

  Setup setup_;
  std::int64_t& runs_;
  std::size_t begun_ = 0, learning_ = 0;
  std::vector<history::RunRecord> records_;
  std::vector<std::string> directories_;
  std::optional<Baseline> baseline_;
  std::string trouble_, obstacle_, first_output_;
};

}  // namespace skidpad::operators
