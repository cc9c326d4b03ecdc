// Instrumented: controllers/common/health/protocol.cpp
#include "controllers/common/health/protocol.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::controllers::health {

SKIDPAD_FUZZ(
    protocol,
    {R"({"host":"a","epoch":"e","sequence":2,"findings":[{"check":"n/c","target":"p","status":"UP"}],)"
     R"("recreations":[{"instance":"i","age":5}]})",
     R"({"checks":[{"port":80,"requestLine":"GET / HTTP/1.0","interval":9,"responseTimeout":9,"healthyThreshold":2,"unhealthyThreshold":3,)"
     R"("targets":[{"name":"p","reporters":["a"]}],"outage":{"quorum":2}}],"peers":{"a":"10.0.0.1"}})"}) {
  const auto report = read_report(input);
  if (report) fuzzing::expect(read_report(write_report(report.value())).value() == report.value(), "a report changes on its way");
  Json config_map;
  config_map["data"]["assignment.json"] = std::string(input);
  const auto assignment = read_assignment(config_map);
  if (assignment) {
    fuzzing::expect(read_assignment(assignment_config_map("a", assignment.value())).value() == assignment.value(),
                    "an assignment changes on its way");
  }
  return report || assignment;
}

}  // namespace skidpad::controllers::health
