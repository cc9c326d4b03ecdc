/// @file pace.hpp
/// Estimates how much time a night still needs, from the durations of finished runs.
#pragma once

#include <map>
#include <optional>
#include <string>

#include "harness/night/schedule.hpp"

namespace skidpad::night {

class Pace {
 public:
  void add(const RunResult& result);
  /// Based on runs of the same scenario, or else of the same driver; none if nothing is known.
  std::optional<double> expected_seconds(const Cell& cell) const;
  /// For all cells that are not done.
  /// @param simulated_at_once  how many simulated runs run in parallel; other runs run alone
  std::optional<double> seconds_left(const Schedule& schedule, std::size_t simulated_at_once) const;

 private:
  struct Mean {
    double sum = 0;
    int count = 0;
  };
  std::map<std::string, Mean> means_;
};

}  // namespace skidpad::night
