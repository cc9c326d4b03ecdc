// For any input, a file of known findings is either refused with an error that names it, or read and written back as it was.
// Instrumented: harness/operators/trials/known_findings.cpp
#include "harness/operators/trials/known_findings.hpp"
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {

SKIDPAD_FUZZ(known_findings,
             {"- scenario: db\n  cause: interrupted\n  note: \"a \\\"b\\\"\"\n  symptoms: [\"no_orphan: pods default/db-*\", x]\n",
              "- {scenario: a, cause: unseen, symptoms: c}\n"}) {
  KnownFindings known;
  try {
    known = parse_known_findings(input, "known.yaml");
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).starts_with("known.yaml:"), error.what());
    return false;
  }
  const std::string text = write_known_findings(known);
  fuzzing::expect(write_known_findings(parse_known_findings(text, "written.yaml")) == text, "it does not come back from " + text);
  return true;
}

}  // namespace skidpad::operators
