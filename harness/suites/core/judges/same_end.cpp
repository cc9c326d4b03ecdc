// Whether the run ended with the facts that its scenario expects.
#include "harness/check/end_facts.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Findings judge_end(const JudgedRun& run) {
  Findings found;
  if (run.expected.end.empty()) return found.left_out();
  if (!run.is_whole()) return found.cannot_tell("the run did not finish");
  const EndFacts facts = end_facts(run);
  for (const std::string& expected : run.expected.end) {
    const std::string what = expected.substr(0, expected.find(':'));
    const auto fact = facts.find(what);
    // A layer that never had an object has no fact. It counts as having 0 healthy objects.
    const std::string value =
        fact != facts.end()                                                                                              ? fact->second
        : what.starts_with("healthy in layer ") && find_layer(run.recovery, what.substr(what.rfind(' ') + 1)) != nullptr ? "0"
                                                                                                                         : "";
    if (what + ": " + value != expected) {
      found.at({"differs", what}, run.end,
               "expected \"" + expected + "\", and " + (value.empty() ? "the run has no such fact" : "it is " + value));
    }
  }
  return found.held(counted(run.expected.end.size(), "fact") + " as expected");
}

}  // namespace

const GuaranteeType guarantee::same_end{.name = "same_end",
                                        .claim = "The run ended in the expected state",
                                        .when = "`expect.end` is set",
                                        .details = "Reads `machines`, `remediation`, `object` and the last status of each operator.",
                                        .extent = Extent::outcome,
                                        .judge_faults = judge_end,
                                        .traits = about_the_end};

}  // namespace skidpad::suites::core
