// Instrumented: harness/operators/baseline/baseline.cpp harness/operators/baseline/differences.cpp
// Instrumented: harness/operators/baseline/name_patterns.cpp
#include "harness/operators/baseline/baseline.hpp"

#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::operators {

SKIDPAD_FUZZ(baseline, {R"({"format":1,"runs":3,"names":{"pods":{"patterns":["db-*"]}},"states":[{"least":1,"most":1,)"
                        R"("fields":{"spec.a":{"values":["1"],"most":1,"begins":"b "}}}],)"
                        R"("steps":[{"step":1,"reached":true,"objects":{"pods db-*":0},"turnover":{"created pods db-*":1}}]})"}) {
  try {
    const Baseline baseline = decode_baseline(input, "f");
    fuzzing::expect(decode_baseline(encode(baseline), "f").masked() == baseline.masked(), "it changes when it is stored");
    for (const Difference& one : differences(baseline, 1, {{.resource = "pods", .name = "db-x", .text = R"({"spec":{"a":2}})"}})) {
      fuzzing::expect(one.in_words().find('\n') == std::string::npos, "a difference of two lines");
    }
    return true;
  } catch (const UsageError& error) {
    fuzzing::expect(std::string_view(error.what()).starts_with("f:"), std::string("an error without a place: ") + error.what());
    return false;
  }
}

}  // namespace skidpad::operators
