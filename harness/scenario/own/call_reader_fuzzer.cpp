// Instrumented: harness/scenario/own/call_reader.cpp
#include "harness/scenario/own/call_reader.hpp"

#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::scenario {

SKIDPAD_FUZZ(call_reader, {R"({"metadata": {"name": "a"}, "spec": {"holderIdentity": "b", "taints": [{"key": "c"}]}})",
                           "\x0a\x06\x12\x04Node\x12\x09\x0a\x03\x0a\x01x\x12\x02\x20\x01"}) {
  CallReader reader({[](const std::string& name) { return name == "a"; }, [](const std::string&, const std::string&) { return "a"; }});
  bool is_read = false;
  for (const std::string& body : {std::string(input), std::string("k8s\0", 4) + std::string(input)}) {
    for (const auto& [group, resource] : {std::pair{"", "nodes"}, {"coordination.k8s.io", "leases"}}) {
      history::ControllerCall call{.verb = "create", .group = group, .resource = resource, .status = 201};
      reader.read(call, body, body);
      fuzzing::expect(runtime::parse_json(history::EventFields::write(call).dump()).has_value(), "the call cannot be recorded");
      is_read = is_read || !call.name.empty();
    }
  }
  return is_read;
}

}  // namespace skidpad::scenario
