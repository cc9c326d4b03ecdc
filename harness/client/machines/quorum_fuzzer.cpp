// Instrumented: harness/client/machines/quorum.cpp harness/client/machines/json_reader.cpp
#include "harness/client/machines/quorum.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::client::machines {

/// What a controller and the machine provider send each other during a repair.
SKIDPAD_FUZZ(quorum,
             {R"({"attempt":1,"voters":["a","b","c"],"revision":70,"survivors":["b"]})",
              R"({"attempt":2,"restored_revision":68,"raised_to":900})",
              R"({"voters":["a"],"revision":7,"snapshot_age":"1m3s","attempt":2,"stage":"isolated","machine":"a","from_snapshot":true})"}) {
  const auto json = runtime::parse_json(input);
  if (!json) return false;
  const auto round_trip = [&json](auto read) {
    const auto message = read(json.value());
    if (!message) return false;
    const auto same = read(to_json(message.value()));
    fuzzing::expect(same && to_json(same.value()) == to_json(message.value()), "the message changes when it is written and read");
    return true;
  };
  return round_trip(quorum_report_from_json) || round_trip(repair_outcome_from_json) || round_trip(quorum_state_from_json);
}

}  // namespace skidpad::client::machines
