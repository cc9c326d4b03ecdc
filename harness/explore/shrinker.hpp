/// @file shrinker.hpp
/// Finds the smallest schedule of faults that still fails. It tries one simplification after the other, and keeps each with which the run
/// fails as before.
/// Promise: the result has been seen to fail, and none of its simplifications failed in the requested number of tries.
#pragma once

#include <optional>
#include <set>
#include <vector>

#include "harness/explore/fewer_calls.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::explore {

inline std::size_t size_of_schedule(const scenario::Scenario& scenario) { return scenario.faults.size() + scenario.mishaps.size(); }

class Shrinker {
 public:
  /// @param failing     a scenario that fails
  /// @param tries_each  how often a simpler scenario is tried before it counts as passing; on real processes, some fail only now and then
  /// @param hit         the calls that were hit in the run that failed
  Shrinker(scenario::Scenario failing, std::function<runtime::Duration(language::Timer)> timer_value, std::size_t tries_each = 1,
           CallsHit hit = {});

  /// The next scenario to try; none when there is nothing left to simplify.
  std::optional<scenario::Scenario> next();
  /// Reports the result of the scenario that next() returned.
  void tried(bool still_fails, CallsHit hit = {});
  const scenario::Scenario& smallest() const { return smallest_; }
  /// Whether a schedule with fewer faults is still untried.
  bool may_leave_more_out() const;
  /// The number of calls that the smallest schedule hits.
  std::size_t calls_hit() const { return count_of(hit_); }
  std::size_t tries() const { return tries_; }

 private:
  struct Candidate {
    scenario::Scenario scenario;
    std::string step;  ///< what makes it simpler; the same text for the same step on a smaller schedule
  };
  std::vector<Candidate> simpler() const;

  std::function<runtime::Duration(language::Timer)> timer_value_;
  scenario::Scenario smallest_;
  CallsHit hit_;
  std::set<std::string> vain_steps_;  ///< steps that lost the failure; retried only after all others
  bool has_shrunk_ = false;  ///< since the first entry of vain_steps_
  std::vector<Candidate> candidates_;  ///< simplifications of the smallest schedule, the biggest reduction last
  std::size_t tries_each_;
  std::size_t tries_ = 0;
  std::size_t in_vain_ = 0;  ///< tries of the current candidate that did not fail
};

}  // namespace skidpad::explore
