// A fault that was witnessed, and still put nothing to the test.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

TEST(FaultsWitnessed, IsUnknownOfAFaultThatHitNoCall) {
  for (const auto& [calls, verdict] : {std::pair(Json{{"patch nodes", 2}}, Verdict::pass),
                                       {Json{{"patch nodes", 0}}, Verdict::unknown},
                                       {Json::object(), Verdict::unknown}}) {
    testing::Story story;
    story.inject("disturb_calls", {"control-plane-1"}, "node_healer");
    story.event("fault_witness", "disturb_calls", {{"witness", "proxy"}, {"independent", true}, {"confirmed", true}});
    story.event("calls_hit", "disturb_calls", {{"calls", calls}});
    story.heal("disturb_calls");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::faults_witnessed, story.record).verdict, verdict) << calls;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
