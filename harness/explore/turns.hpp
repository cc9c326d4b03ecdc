/// @file turns.hpp
/// Whose turn it is in an exploration, and how much it may cost. A turn gets as much work as any other of its round, so that a costly
/// scenario takes nobody's time. All are run as written before any is varied: such a run finds most for what it costs. Promise: a function
/// of scenarios, seed and preference alone.
#pragma once

#include "harness/explore/aim.hpp"
#include "harness/explore/hard_days.hpp"
#include "harness/explore/work.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// All trials on one cluster.
struct Turn {
  const scenario::Scenario* scenario = nullptr;
  std::size_t number = 0;
  bool is_first = false;  ///< of those that vary this scenario
  std::vector<Day> days;  ///< on the simulator, its variations begin with these
  bool ends_with_days = false;  ///< if it can have any
  bool is_short_of_time = false;  ///< too much of it has gone into making findings smaller
  Work work = 0;          ///< for its variations
  bool is_surveyed = false;    ///< its run as written tells where mishaps could happen
  std::optional<Sweep> sweep;  ///< in place of variations
  std::vector<scenario::Fault> blows;  ///< likewise, on the cluster of the run as written

  bool is_as_written() const { return work == 0 && !sweep && blows.empty(); }
  bool is_with_a_past() const { return !days.empty() && days.back() == Day::with_a_past; }
  /// Unlike any other turn's.
  std::string name() const {
    return std::string(sweep ? "sweep-" : "") + (blows.empty() ? "" : "blows-") + (is_as_written() ? "written-" : "") +
           std::to_string(number);
  }
};

class Turns {
 public:
  /// Both outlive it. @param varied  at least one. @param unvaried  are only run as written, after all others
  Turns(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed);
  Turn next();
  /// Out of turn: a day of second tries and a run with a past, whatever they cost.
  Turn with_a_past(const scenario::Scenario& scenario) {
    return {.scenario = &scenario,
            .number = turns_++,
            .days = {Day::second_tries, Day::with_a_past},
            .ends_with_days = true,
            .work = 50'000'000};
  }
  bool is_next_as_written() const { return rounds_ == 0 || (!waiting_.empty() && waiting_.back().is_as_written()); }
  /// After the turns as written: the first of these come to their later rounds before the last have had their first, and those not named
  /// come last. Without any nothing changes.
  void prefer(const std::vector<const scenario::Scenario*>& ranked);

 private:
  void begin_round();
  Turn next_preferred();

  const std::vector<scenario::Scenario>& varied_;
  const std::vector<scenario::Scenario>& unvaried_;
  runtime::Random random_;
  std::vector<Turn> waiting_;  ///< of this round, the next one last
  std::vector<std::pair<const scenario::Scenario*, std::size_t>> preferred_;  ///< with the rounds that they have had
  std::size_t rounds_ = 0, turns_ = 0;
};

}  // namespace skidpad::explore
