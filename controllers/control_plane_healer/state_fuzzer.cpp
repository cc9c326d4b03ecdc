// Instrumented: controllers/control_plane_healer/state.cpp harness/client/machines/json_reader.cpp
#include "controllers/control_plane_healer/state.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::controllers::control_plane_healer {

/// Administrators can edit the healer's ConfigMap.
SKIDPAD_FUZZ(state, {R"({"seats":[{"name":"a","machine":"a-r1","attempts":2,"labels":{"x":"y"},"attemptEnded":"2026-01-01T00:00:00Z",)"
                     R"("condition":{"reason":"Deferred"}}]})",
                     R"({"replacement":{"seat":"a","oldMachine":"a","newMachine":"a-r1","started":"2026-01-01T00:00:00.5Z"}})"}) {
  const auto json = runtime::parse_json(input);
  if (!json) return false;
  const auto state = state_from_json(json.value());
  if (!state) return false;
  const Json written = to_json(state.value());
  const auto same = state_from_json(written);
  fuzzing::expect(same && to_json(same.value()) == written, "the state does not come back as it was written");
  return true;
}

}  // namespace skidpad::controllers::control_plane_healer
