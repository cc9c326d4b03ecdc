/// @file operator_exploration.hpp
/// The course of one exploration by trials: undisturbed runs, trials, their repetition, and their confirmation on a real API server.
/// Promise: the ledger is written after each run, and a run that the time limit or a signal has cut off counts for nothing.
#pragma once

#include "harness/cli/exploration_report.hpp"
#include "harness/cli/explore_command.hpp"
#include "harness/cli/trial_bench.hpp"

namespace skidpad::cli {

struct OperatorExploration {
  const ExploreCommand& command;
  const ExplorationReport& report;
  std::chrono::seconds time;
  TrialBench::Setup trials;
  std::optional<TrialBench::Setup> confirmations;  ///< none: the trials already have a real API server, or there is none
  bool has_real_server = false;
  std::string real_note;  ///< see OperatorFinding

  bool could_confirm(const explore::Ledger& ledger, const explore::OperatorFinding& finding) const {
    return confirmations && finding.real == explore::real_server::not_tried && !is_known(report.known, ledger.scenario, finding);
  }
};

/// Goes on from what the ledger holds, and prints progress and findings.
void run_exploration(const OperatorExploration& exploration, explore::Ledger& ledger);

}  // namespace skidpad::cli
