/// @file turns.hpp
/// Whose turn it is in an exploration, and how much it may cost. Each scenario gets as much work as any other, so that a costly one takes nobody's time.
/// All are run as written before any is varied: such a run finds most for what it costs.
/// Promise: a function of scenarios and seed alone.
#pragma once

#include "harness/explore/hard_days.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

/// What a simulated run costs, alike on every machine: about a microsecond of a processor each.
using Work = std::uint64_t;

/// All trials on one cluster.
struct Turn {
  const scenario::Scenario* scenario = nullptr;
  std::size_t number = 0;
  bool is_first = false;  ///< of those that vary this scenario
  std::vector<Day> days;  ///< on the simulator, its variations begin with these
  bool ends_with_days = false;  ///< if it can have any
  bool is_short_of_time = false;  ///< too much of it has gone into making findings smaller
  Work work = 0;          ///< for its variations

  bool is_as_written() const { return work == 0; }
};

class Turns {
 public:
  /// Both outlive it. @param varied  at least one. @param unvaried  are only run as written, after all others
  Turns(const std::vector<scenario::Scenario>& varied, const std::vector<scenario::Scenario>& unvaried, std::uint64_t seed);
  Turn next();

 private:
  void begin_round();

  const std::vector<scenario::Scenario>& varied_;
  const std::vector<scenario::Scenario>& unvaried_;
  runtime::Random random_;
  std::vector<Turn> waiting_;  ///< of this round, the next one last
  std::size_t rounds_ = 0, turns_ = 0;
};

}  // namespace skidpad::explore
