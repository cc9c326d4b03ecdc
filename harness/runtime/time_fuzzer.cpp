// Instrumented: harness/runtime/time.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::runtime {

SKIDPAD_FUZZ(time, {"1h2m3.5s", "300ms", "-1.5h", "0", "2026-11-22T18:25:16.123456Z", "2026-11-22T18:25:16+01:30"}) {
  Duration duration{}, same_duration{};
  WallTime time, same_time;
  const bool is_duration = parse_go_duration(input, duration), is_time = parse_rfc3339(input, time);
  if (is_duration) {
    fuzzing::expect(parse_go_duration(format_go_duration(duration), same_duration) && same_duration == duration,
                    "the duration does not come back from " + format_go_duration(duration));
  }
  if (is_time) {
    const std::string text = format_rfc3339_micro(time);
    fuzzing::expect(parse_rfc3339(text, same_time) && same_time == std::chrono::floor<std::chrono::microseconds>(time),
                    "the time does not come back from " + text);
  }
  return is_duration || is_time;
}

}  // namespace skidpad::runtime
