// Whatever the bytes, the loader gives a sensible scenario or exactly one error line, and the schema does not contradict it.
// Instrumented: harness/scenario/loader.cpp harness/scenario/defaults.cpp harness/scenario/document.cpp harness/runtime/yaml_tree.cpp
// Instrumented: harness/scenario/contradiction.cpp harness/scenario/writer.cpp harness/language
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/scenario/json_schema_testing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_testing.hpp"
#include "harness/scenario/testing/schema.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

fuzzing::Samples good_scenarios() {
  fuzzing::Samples texts;
  for (const auto& file : testing::tree_scenarios()) texts.push_back(testing::read_file(file));
  for (const auto& file : testing::golden_inputs()) {
    if (file.filename().string().starts_with("good-")) texts.push_back(testing::read_file(file));
  }
  return texts;
}

}  // namespace

SKIDPAD_FUZZ(scenario, good_scenarios()) {
  static const testing::JsonSchema schema(scenario_schema());
  try {
    Value document;
    const Scenario scenario = parse_scenario(input, "any.yaml", &document);
    fuzzing::expect(parse_scenario(write_scenario(scenario), scenario.name + ".yaml") == scenario,
                    "the scenario does not come back from " + write_scenario(scenario));
    fuzzing::expect(schema.errors(testing::as_json(document)).empty(),
                    "the schema refuses it: " + schema.errors(testing::as_json(document)));
    return true;
  } catch (const ScenarioError& error) {
    const std::string line = error.what();
    fuzzing::expect(line.find('\n') == std::string::npos && line.size() < 1500, "an error that is not one line: " + line);
    fuzzing::expect(line.find("; expected ") != std::string::npos, "an error that does not say what is expected: " + line);
    fuzzing::expect(!error.refusal().path.empty(), "an error without a field: " + line);
    if (error.refusal().stage == Stage::shape) {
      fuzzing::expect(!schema.errors(testing::as_json(parse_document(input))).empty(), "the schema takes what the loader refuses: " + line);
    }
    return false;
  }
}

}  // namespace skidpad::scenario
