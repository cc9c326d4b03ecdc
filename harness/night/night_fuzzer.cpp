// For any input, a matrix file is read or is refused with a one-line error, and a result that is read is written back unchanged.
// Instrumented: harness/night/matrix.cpp harness/night/run_result.cpp harness/history/night_results.cpp harness/night/cell.cpp
// Instrumented: harness/scenario/document.cpp harness/runtime/yaml_tree.cpp
#include "harness/night/matrix.hpp"
#include "harness/night/run_result.hpp"
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

constexpr char good_matrix[] = R"(# Every night.
releases: [v1.31.14, v1.32.13]
topologies: [own, standalone, {name: big, type: separated-planes, workers: 20}]
scenarios: [conformance, ./mine.yaml]
drivers: [sim, process]
profiles: fast
seeds: [1-3, 42]
retries: 1
exclude: [{scenarios: node-loss, seeds: [42], reason: takes an hour}]
)";
constexpr char good_line[] =
    R"({"attempt":1,"directory":"runs/a","driver":"sim","failed":["quorum"],"profile":null,"reason":"no \"leader\"",)"
    R"("recovery_limit_seconds":165.0,"recovery_seconds":null,"release":"v1.32.13","repeat_command":"skidpad run a",)"
    R"("run_seconds":1.5,"scenario":"a","seed":1,"started_at":"2026-12-21T01:00:00Z","topology":"own","verdict":"fail",)"
    R"("wall_seconds":2.0})";

}  // namespace

SKIDPAD_FUZZ(night, {good_matrix, good_line}) {
  try {
    const auto read = [](std::string_view line) {
      const auto json = runtime::parse_json(line, 100);
      return run_result_of(history::night_result_of(json ? json.value() : Json()));
    };
    const RunResult result = read(input);
    const std::string line = to_line(result);
    fuzzing::expect(line.find('\n') == line.size() - 1, "a result is no single line: " + line);
    fuzzing::expect(read(std::string_view(line).substr(0, line.size() - 1)) == result, "the result does not come back from " + line);
    return true;
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).find("; expected ") != std::string_view::npos,
                    std::string("says not what is expected: ") + error.what());
  }
  try {
    const Matrix matrix = parse_matrix(input, "nightly.yaml");
    fuzzing::expect(!matrix.scenarios.empty() && !matrix.drivers.empty() && !matrix.seeds.empty() && !matrix.topologies.empty(),
                    "a matrix without cells");
    return true;
  } catch (const UsageError& error) {
    const std::string line = error.what();
    fuzzing::expect(line.find('\n') == std::string::npos && line.starts_with("nightly.yaml:"), "no single line with its place: " + line);
    return false;
  }
}

}  // namespace skidpad::night
