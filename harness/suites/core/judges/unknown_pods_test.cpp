// Pods that run without the API's knowledge: a good look, the smallest bad one, and none.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Guarantee judge_look(Json running, Json known) {
  testing::Story story;
  story.event(NodePods::kind, "after", {{"running", std::move(running)}, {"known", std::move(known)}});
  return testing::judged(guarantee::no_unknown_pod_runs, story.record);
}

TEST(UnknownPods, AreThoseThatRunAndThatTheApiDoesNotHave) {
  const Json running = {{{"node", "worker-1"}, {"pod", "default/web-1"}, {"uid", "u-1"}},
                        {{"node", "worker-1"}, {"pod", "default/web-2"}, {"uid", "u-2"}}};
  EXPECT_EQ(judge_look(running, {"u-1", "u-2", "u-3"}).verdict, Verdict::pass);
  const Guarantee bad = judge_look(running, {"u-1", "u-3"});
  EXPECT_EQ(bad.verdict, Verdict::fail);
  ASSERT_EQ(bad.evidence.size(), 1u);
  EXPECT_NE(bad.evidence.front().find("default/web-2"), std::string::npos);
}

TEST(UnknownPods, AreUnknownWhereNobodyLookedOrNothingWasSeen) {
  EXPECT_EQ(testing::judged(guarantee::no_unknown_pod_runs, {}).verdict, Verdict::unknown);
  EXPECT_EQ(judge_look(Json::array(), {"u-1"}).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
