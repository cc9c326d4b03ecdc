/// @file patience.hpp
/// Time limits for things that no timer covers. Judges allow these times, and the runner waits for them.
#pragma once

#include "harness/history/timers.hpp"

namespace skidpad::check {

using runtime::Duration;

/// The harness may observe one event this much later than another.
inline constexpr Duration heard_late_max = std::chrono::seconds(3);

/// A shorter outage needs no explanation.
inline constexpr Duration outage_noticed_after = std::chrono::seconds(5);

/// A controller reconciles once in each poll interval, and may wait half of one for an answer.
inline Duration time_to_look(const history::Timers& timers) { return 2 * timers.healer_poll_interval + std::chrono::seconds(5); }

/// The longest backoff of a controller whose calls keep failing.
inline Duration rest_after_errors_max(const history::Timers& timers) { return 45 * timers.healer_poll_interval; }
/// A backoff that doubles is about as long as the failures have lasted.
inline Duration rest_after_errors(Duration failed_for, const history::Timers& timers) {
  return std::min(failed_for * 3 / 2, rest_after_errors_max(timers));
}

/// A cluster must be idle this long to show that its controllers are at rest. By then, they have done all their periodic work.
inline Duration idle_time_min(const history::Timers& timers) {
  return std::max<Duration>(3 * timers.healer_poll_interval, std::chrono::seconds(5));
}

/// From the start of a real API server to its first answer: 4 to 10 s, and up to 25 s if three start at once on two cores. skidpad's own
/// servers answer at once.
inline constexpr Duration real_api_server_start_max = std::chrono::seconds(30);

}  // namespace skidpad::check
