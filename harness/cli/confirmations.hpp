/// @file confirmations.hpp
/// Tries the findings of an exploration on a real API server, before they are told.
/// Promise: each finding that is added is told once, at the latest by give_up().
#pragma once

#include "harness/cli/operator_exploration.hpp"

namespace skidpad::cli {

class Confirmations {
 public:
  using Tell = std::function<void(const explore::OperatorFinding&)>;

  Confirmations(const OperatorExploration& plan, explore::Ledger& ledger, Tell tell);

  /// @param finding  its index in the ledger
  /// @param trial    its first one; null if it has none, or that is no longer planned
  void add(std::size_t finding, const explore::PlannedTrial* trial);
  std::optional<TrialJob> next_job();
  void give_up(const std::string& reason);

 private:
  struct Waiting {
    const explore::PlannedTrial* trial = nullptr;
    int runs = 0;
    bool is_running = false;
  };

  void weigh(std::size_t index, const explore::TrialOutcome& outcome);
  void settle_by_undisturbed_runs();
  /// @param reason  for one that was not tried
  void tell(std::size_t index, const std::string& reason);

  const OperatorExploration& plan_;
  explore::Ledger& ledger_;
  Tell tell_;
  std::optional<TrialBench> bench_;
  std::vector<explore::TrialOutcome> undisturbed_;
  std::map<std::size_t, Waiting> waiting_;
};

}  // namespace skidpad::cli
