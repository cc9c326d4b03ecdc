// Instrumented: controllers/reboot_coordinator/rules.cpp
#include "controllers/reboot_coordinator/rules.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::controllers::reboot_coordinator {

SKIDPAD_FUZZ(window, {"22:30/4h", "00:00:15/1h30m"}) {
  const std::optional<Window> window = parse_window(input);
  if (!window) return false;
  fuzzing::expect(window->contains(runtime::WallTime(window->start)), "a window is closed at its start");
  fuzzing::expect(window->length <= std::chrono::hours(24), "a window is longer than a day");
  return true;
}

}  // namespace skidpad::controllers::reboot_coordinator
