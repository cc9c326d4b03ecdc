/// @file stopwatch.hpp
/// How long ago something was that the status dates. Only what a leader before us saw is told by the calendar, which may jump; from then on
/// our own clock counts.
#pragma once

#include <optional>

#include "harness/runtime/clock.hpp"

namespace skidpad::controllers::version_operator {

class Stopwatch {
 public:
  /// @param unseen_max  what it shows at the most after so long a time in which nobody looked
  explicit Stopwatch(runtime::Duration unseen_max = runtime::Duration::max()) : unseen_max_(unseen_max) {}

  /// At each look. Another date begins anew; without one it shows nothing.
  runtime::Duration read(std::optional<runtime::WallTime> date, runtime::Instant now, runtime::WallTime wall_now);
  /// Another leader may have been at work.
  void forget() { looked_.reset(); }

 private:
  runtime::Duration unseen_max_;
  std::optional<runtime::WallTime> date_;
  std::optional<runtime::Instant> looked_;
  runtime::Instant since_{};
};

}  // namespace skidpad::controllers::version_operator
