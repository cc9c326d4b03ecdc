// "All" pods are Ready where there are none.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// Two looks at each stage, which count so many pods.
Verdict verdict_with_pods(const GuaranteeType& type, const char* before, const char* after) {
  testing::Story story;
  const auto look_twice = [&story](const char* stage, const char* observed) {
    const Json pods = {{"name", "pods_ready"}, {"ok", true}, {"observed", observed}, {"expected", "all"}};
    for (int look = 0; look < 2; ++look) story.event("steady_state", stage, {{"ok", true}, {"conditions", Json::array({pods})}});
  };
  look_twice("before", before);
  story.inject("power_off", {"worker-1"});
  look_twice("after", after);
  story.end();
  return testing::judged(type, story.record).verdict;
}

TEST(SteadyStateBefore, IsUnknownOfNoPodsAtAll) {
  EXPECT_EQ(verdict_with_pods(guarantee::steady_state_before, "3 of 3", "3 of 3"), Verdict::pass);
  EXPECT_EQ(verdict_with_pods(guarantee::steady_state_before, "0 of 0", "0 of 0"), Verdict::unknown);
}

TEST(SteadyStateAfter, IsUnknownOfNoPodsAtAll) {
  EXPECT_EQ(verdict_with_pods(guarantee::steady_state_after, "3 of 3", "3 of 3"), Verdict::pass);
  EXPECT_EQ(verdict_with_pods(guarantee::steady_state_after, "3 of 3", "0 of 0"), Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
