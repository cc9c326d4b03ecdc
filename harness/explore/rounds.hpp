/// @file rounds.hpp
/// Decides which scenario gets the next round of an exploration, and its budget. All rounds of one pass over the scenarios get the
/// same budget, so an expensive scenario takes no time from the others. All scenarios run as written before any is varied, because such a
/// run finds the most for its cost.
/// Promise: the order depends only on the scenarios, the seed and the preference.
#pragma once

#include "harness/explore/aim.hpp"
#include "harness/explore/fault_profiles.hpp"
#include "harness/explore/work.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// One round of an exploration: all experiments on one cluster.
struct Round {
  const scenario::Scenario* scenario = nullptr;
  std::size_t number = 0;
  bool is_first = false;  ///< the first round that varies this scenario
  std::vector<FaultProfile> fault_profiles;  ///< on the simulator, the fault profiles that its variations begin with
  bool ends_with_fault_profiles = false;  ///< the round ends after them, if any of them fits
  bool is_short_of_time = false;  ///< too much time has been spent on shrinking findings
  Work work = 0;          ///< the budget for its variations
  bool is_surveyed = false;    ///< its run as written records where mishaps could happen
  std::optional<Sweep> sweep;  ///< in place of variations
  std::vector<scenario::Fault> step_faults;  ///< also in place of variations; on the cluster of the run as written

  bool is_as_written() const { return work == 0 && !sweep && step_faults.empty(); }
  bool is_with_a_past() const { return !fault_profiles.empty() && fault_profiles.back() == FaultProfile::with_a_past; }
  /// Unique among all rounds.
  std::string name() const {
    return std::string(sweep ? "sweep-" : "") + (step_faults.empty() ? "" : "blows-") + (is_as_written() ? "written-" : "") +
           std::to_string(number);
  }
};

class RoundOrder {
 public:
  /// Both vectors must outlive this object.
  /// @param varied  at least one scenario
  /// @param unvaried  scenarios that only run as written, after all others
  RoundOrder(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed);
  Round next();
  /// An extra round with FaultProfile::second_tries and FaultProfile::with_a_past, whatever they cost.
  Round with_a_past(const scenario::Scenario& scenario) {
    return {.scenario = &scenario,
            .number = rounds_++,
            .fault_profiles = {FaultProfile::second_tries, FaultProfile::with_a_past},
            .ends_with_fault_profiles = true,
            .work = 50'000'000};
  }
  bool is_next_as_written() const { return passes_ == 0 || (!waiting_.empty() && waiting_.back().is_as_written()); }
  /// Ranks the scenarios for the rounds after the runs as written. The first scenarios get their later rounds before the last get their
  /// first, and unlisted ones come last. An empty list changes nothing.
  void prefer(const std::vector<const scenario::Scenario*>& ranked);

 private:
  void begin_pass();
  Round next_preferred();

  const std::vector<scenario::Scenario>& varied_;
  const std::vector<scenario::Scenario>& unvaried_;
  runtime::Random random_;
  std::vector<Round> waiting_;  ///< the rest of this pass, the next round last
  std::vector<std::pair<const scenario::Scenario*, std::size_t>> preferred_;  ///< each with the number of rounds that it has had
  std::size_t passes_ = 0, rounds_ = 0;
};

}  // namespace skidpad::explore
