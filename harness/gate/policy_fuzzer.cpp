// Instrumented: harness/gate/policy.cpp harness/gate/policy_value.cpp
#include "harness/gate/policy.hpp"
#include "harness/runtime/fuzz_testing.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::gate {

/// Any bytes give a policy that asks for something, or one line that names the file.
SKIDPAD_FUZZ(gate_policy, {"scenarios: [node-loss]\ndrivers: [sim]\nseeds: [1-3]\nrun_age_max: 7d\n",
                           "scenarios: [{name: a, sha256: aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaa}]\ndrivers: "
                           "sim\nrecovery_max: 3m\nreleases: [v1.32.13]\n",
                           "scenarios: [a]\ndrivers: [process]\nexceptions:\n- {scenario: a, guarantee: recovery_max, reason: r, owner: o, "
                           "until: 2027-01-31}\n"}) {
  try {
    const Policy policy = parse_policy(input, "f");
    fuzzing::expect(!policy.scenarios.empty() && !policy.drivers.empty() && !policy.seeds.empty(), "a policy that asks for nothing");
    for (const Exception& exception : policy.exceptions) {
      fuzzing::expect(!exception.owner.empty() && !exception.reason.empty(), "an exception that nobody answers for");
    }
    return true;
  } catch (const UsageError& error) {
    const std::string_view line = error.what();
    fuzzing::expect(line.starts_with("f:") && line.find('\n') == std::string_view::npos,
                    "no single line with a place: " + std::string(line));
    return false;
  }
}

}  // namespace skidpad::gate
