/// @file stopwatch.hpp
/// Measures the time since a date in the status. The wall clock, which may jump, is used only for a date that an earlier leader set. From
/// then on, our own steady clock counts.
#pragma once

#include <optional>

#include "harness/runtime/clock.hpp"

namespace skidpad::controllers::version_operator {

class Stopwatch {
 public:
  /// @param unseen_max  after a gap between reads that is longer than this, the stopwatch shows at most this
  explicit Stopwatch(runtime::Duration unseen_max = runtime::Duration::max()) : unseen_max_(unseen_max) {}

  /// Call at each reconcile. A new date restarts the stopwatch; without a date it shows zero.
  runtime::Duration read(std::optional<runtime::WallTime> date, runtime::Instant now, runtime::WallTime wall_now);
  /// Call when another leader may have been at work.
  void forget() { looked_.reset(); }

 private:
  runtime::Duration unseen_max_;
  std::optional<runtime::WallTime> date_;
  std::optional<runtime::Instant> looked_;
  runtime::Instant since_{};
};

}  // namespace skidpad::controllers::version_operator
