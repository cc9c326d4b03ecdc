/// @file rhythm.hpp
/// Finds out whether a controller defers work for longer than undisturbed runs wait, for example with a requeue after 30 s. The baseline
/// would then hold a state that is not final. For each step, one more undisturbed run stops after that step and keeps watching.
/// Limits: a pause of more than a minute goes unnoticed, and work that continues for minutes is only noted.
#pragma once

#include "harness/operators/exploring/trial_bench.hpp"

namespace skidpad::operators {

class Rhythm {
 public:
  static constexpr std::chrono::seconds linger{65};

  /// Ledger::unheard holds the steps that remain to be checked.
  Rhythm(TrialBench& bench, Ledger& ledger) : bench_(bench), ledger_(ledger) {}

  /// The steps worth checking: none if the scenario sets its own patience, or has faults.
  static std::vector<std::int64_t> steps_to_hear(const scenario::Scenario& scenario, const Baseline& baseline);
  /// The patience with which undisturbed runs wait longer than such a pause.
  static language::TimeSpan patience_for(std::chrono::seconds pause) { return language::TimeSpan(3 * pause + std::chrono::seconds(5)); }

  std::optional<TrialJob> next_job();
  bool is_listening() const;
  /// The longest pause before work that undisturbed runs did not wait for; zero if there was none so far.
  std::chrono::seconds pause() const { return pause_; }

 private:
  static constexpr int runs_max = 2;

  void hear(std::int64_t step, const history::Rested& rest);

  TrialBench& bench_;
  Ledger& ledger_;
  std::map<std::int64_t, int> runs_;  ///< by step
  std::set<std::int64_t> running_;
  std::chrono::seconds pause_{};
};

}  // namespace skidpad::operators
