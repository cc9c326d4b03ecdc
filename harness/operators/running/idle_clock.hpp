/// @file idle_clock.hpp
/// Measures how long every process of a cluster has been idle, so that a process that computes or waits for a core does not seem to be at
/// rest. Pure.
#pragma once

#include <algorithm>
#include <map>
#include <vector>

#include "harness/runtime/time.hpp"

namespace skidpad::operators {

class IdleClock {
 public:
  /// @param busy  the processes that had work during that time
  void pass(runtime::Duration time, const std::vector<std::int64_t>& busy) {
    passed_ += time;
    for (const std::int64_t process : busy) longest_ = std::max(longest_, busy_for_[process] += time);
  }
  /// A process that never sleeps slows this clock down, but does not stop it.
  runtime::Duration idle() const { return std::max(passed_ - longest_, passed_ / 10); }

 private:
  runtime::Duration passed_{}, longest_{};
  std::map<std::int64_t, runtime::Duration> busy_for_;
};

}  // namespace skidpad::operators
