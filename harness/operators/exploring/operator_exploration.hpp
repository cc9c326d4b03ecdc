/// @file operator_exploration.hpp
/// Drives one exploration by trials: undisturbed runs, trials, their repetition, and their confirmation on a real API server.
/// Promise: the ledger is written after each run, and a run that the time limit or a signal has cut off does not count.
#pragma once

#include "harness/operators/exploring/trial_bench.hpp"
#include "harness/operators/findings/exploration_report.hpp"

namespace skidpad::operators {

/// The flags of `skidpad explore` with these names.
struct ExplorationOptions {
  std::size_t runs = 0, jobs = 0;  ///< 0: as many as there is time and room for
  std::vector<std::string> only;
  bool no_extras = false, until_found = false, dry_run = false, quiet = false;
};

struct OperatorExploration {
  ExplorationOptions options;
  const ExplorationReport& report;
  std::chrono::seconds time;
  TrialBench::Setup trials;
  std::optional<TrialBench::Setup> confirmations;  ///< none if the trials already use a real API server, or if none is available
  bool has_real_server = false;
  std::string real_note;  ///< see OperatorFinding

  bool could_confirm(const Ledger& ledger, const OperatorFinding& finding) const {
    return confirmations && finding.awaits_real_server() && !is_known(report.known, ledger.scenario, finding);
  }
};

/// Continues from the state in the ledger, and prints progress and findings.
void run_exploration(const OperatorExploration& exploration, Ledger& ledger);

}  // namespace skidpad::operators
