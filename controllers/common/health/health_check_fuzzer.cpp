// Instrumented: controllers/common/health/health_check.cpp
#include "controllers/common/health/health_check.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::controllers::health {

SKIDPAD_FUZZ(health_check,
             {R"({"selector": {"matchLabels": {"app": "web"}}, "port": 80, "requestLine": "GET /a HTTP/1.0", "interval": "2s"})",
              R"({"health.skidpad.dev/port": "80", "health.skidpad.dev/request-line": "GET /"})"}) {
  const auto json = runtime::parse_json(input, 32);
  if (!json) return false;
  const auto spec = asks_for_check(json.value()) ? spec_from_annotations(json.value(), "Pod/a") : spec_from_json(json.value());
  if (!spec) return false;
  fuzzing::expect(std::ranges::all_of(spec.value().request_line, [](char letter) { return letter >= ' ' && letter <= '~'; }),
                  "a request line has a control character");
  const auto again = spec_from_json(to_json(spec.value()));
  fuzzing::expect(again && again.value() == spec.value(), "a spec does not read back");
  return true;
}

}  // namespace skidpad::controllers::health
