// Instrumented: harness/scenario/selectors/chaos_experiment.cpp harness/scenario/selectors/chaos_timeline.cpp
// Instrumented: harness/scenario/selectors/selection.cpp
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/selectors/chaos_timeline.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {

SKIDPAD_FUZZ(
    chaos_mesh,
    {"kind: StressChaos\nspec:\n  duration: 9s\n  mode: one\n  selector: {namespaces: [a]}\n  stressors: {cpu: {workers: 2}, memory: "
     "{size: 1GB}}\n",
     "kind: IOChaos\nspec:\n  action: fault\n  errno: 5\n  volumePath: /d\n  duration: 9s\n  mode: one\n  selector: {namespaces: [a]}\n",
     "kind: Workflow\nspec:\n  entry: a\n  templates:\n  - {name: a, templateType: Serial, children: [b, b]}\n  - name: b\n    "
     "templateType: Schedule\n    deadline: 9s\n"
     "    schedule: {schedule: '@every 5s', type: PodChaos, podChaos: {action: pod-kill, mode: one, selector: {namespaces: [a]}}}\n",
     "kind: PodChaos\nspec:\n  action: container-kill\n  containerNames: [a]\n  mode: fixed\n  value: '2'\n  selector:\n    pods: {shop: "
     "[db-0, db-1]}\n",
     "kind: PodChaos\nspec:\n  action: pod-failure\n  duration: 30s\n  mode: one\n  selector:\n    expressionSelectors: [{key: tier, "
     "operator: In, values: [a, b]}]\n",
     "kind: NetworkChaos\nspec:\n  action: delay\n  delay: {latency: 10ms, jitter: 1ms}\n  duration: 1m\n  mode: all\n  selector:\n    "
     "labelSelectors: {app: db}\n",
     "kind: NetworkChaos\nspec:\n  action: bandwidth\n  bandwidth: {rate: 1mbps}\n  duration: 1m\n  mode: fixed-percent\n  value: 50\n  "
     "selector:\n    namespaces: [shop]\n"}) {
  try {
    for (const Manifest& manifest : parse_manifests("apiVersion: chaos-mesh.org/v1alpha1\n" + std::string(input), "any.yaml")) {
      const Scenario scenario = parse_scenario("faults: " + Json(translate_chaos(manifest, std::nullopt)).dump(), "any.yaml");
      fuzzing::expect(parse_scenario(write_scenario(scenario), "any.yaml").faults == scenario.faults,
                      "the fault does not come back from " + write_scenario(scenario));
    }
    return true;
  } catch (const UsageError& error) {
    const std::string line = error.what();
    fuzzing::expect(line.starts_with("any.yaml:") && line.find('\n') == std::string::npos, "not one line with its place: " + line);
    return false;
  }
}

}  // namespace skidpad::scenario
