/// @file shrinker.hpp
/// The smallest schedule of faults that still fails: one simplification after the other is tried, and kept if the run still fails as
/// before. Promise: what it ends with has been seen to fail, and none of its simplifications failed when it was tried, as often as wanted.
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
  /// @param tries_each  how often a simpler one is tried before it counts as one that does not fail: on real processes some fail only now
  /// and then
  /// @param hit         in the run that failed
  Shrinker(scenario::Scenario failing, std::function<runtime::Duration(language::Timer)> timer_value, std::size_t tries_each = 1,
           CallsHit hit = {});

  /// The next one to try; none when there is nothing left to make simpler.
  std::optional<scenario::Scenario> next();
  /// What came of it.
  void tried(bool still_fails, CallsHit hit = {});
  const scenario::Scenario& smallest() const { return smallest_; }
  /// Whether a schedule with fewer faults is still untried.
  bool may_leave_more_out() const;
  /// By the smallest.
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
  std::set<std::string> vain_steps_;  ///< they are not tried again before all others were
  bool has_shrunk_ = false;  ///< since the first of those
  std::vector<Candidate> candidates_;  ///< of the smallest so far, the boldest last
  std::size_t tries_each_;
  std::size_t tries_ = 0;
  std::size_t in_vain_ = 0;  ///< tries of the candidate
};

}  // namespace skidpad::explore
