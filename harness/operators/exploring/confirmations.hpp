/// @file confirmations.hpp
/// Retries the findings of an exploration on a real API server, before they are reported.
/// Promise: each finding that is added is reported once, at the latest by give_up().
#pragma once

#include "harness/operators/exploring/operator_exploration.hpp"

namespace skidpad::operators {

class Confirmations {
 public:
  using Tell = std::function<void(const OperatorFinding&)>;

  Confirmations(const OperatorExploration& plan, Ledger& ledger, Tell tell);

  /// @param finding  its index in the ledger
  /// @param trial    the finding's first trial; null if it has none, or that trial is no longer planned
  void add(std::size_t finding, const PlannedTrial* trial);
  std::optional<TrialJob> next_job();
  void give_up(const std::string& reason);

 private:
  struct Waiting {
    const PlannedTrial* trial = nullptr;
    int runs = 0;
    bool is_running = false;
  };

  void weigh(std::size_t index, const TrialOutcome& outcome);
  void settle_by_undisturbed_runs();
  /// @param reason  why the finding was not tried, if it was not
  void tell(std::size_t index, const std::string& reason);

  const OperatorExploration& plan_;
  Ledger& ledger_;
  Tell tell_;
  std::optional<TrialBench> bench_;
  std::vector<TrialOutcome> undisturbed_;
  std::map<std::size_t, Waiting> waiting_;
};

}  // namespace skidpad::operators
