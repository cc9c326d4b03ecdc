// Instrumented: harness/catalog/service_fields.cpp harness/catalog/component_command.cpp harness/catalog/component_ports.cpp
// Instrumented: harness/catalog/service_planner.cpp harness/catalog/service_planes.cpp
#include "harness/catalog/blueprint_objects.hpp"
#include "harness/catalog/blueprint_testing.hpp"
#include "harness/runtime/fuzz_testing.hpp"

namespace skidpad::catalog {

SKIDPAD_FUZZ(
    blueprint,
    {separated_compose,
     "s: {image: k8s, command: [sh, -c, 'exec kube-scheduler --port \"80\"'], health_check: {port: 80, request_line: GET /healthz}}"}) {
  Problems problems;
  const Blueprint blueprint = make_blueprint(version_with_compose(std::string(input)), {}, {}, problems);
  if (has_errors(problems)) return false;
  const auto again = blueprint_from_json(to_json(blueprint));
  fuzzing::expect(again.has_value() && objects_of(again.value()) == objects_of(blueprint), "its JSON describes another cluster");
  for (const Untested& untested : blueprint.untested) fuzzing::expect(!untested.reason.empty(), "untested without a reason");
  return true;
}

}  // namespace skidpad::catalog
