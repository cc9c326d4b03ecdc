#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

Verdict verdict_on(std::vector<std::pair<const char*, std::string_view>> left, testing::Story story = {}) {
  Json told = Json::array();
  for (const auto& [object, what] : left) told.push_back({{"object", object}, {"what", what}});
  story.event(Traces::kind, "after", {{"left", std::move(told)}});
  return testing::judged(guarantee::no_traces_left, story.record).verdict;
}

TEST(Traces, AreLeftByNobody) {
  EXPECT_EQ(testing::judged(guarantee::no_traces_left, testing::Story().record).verdict, Verdict::not_applicable);
  EXPECT_EQ(verdict_on({}), Verdict::pass);
  EXPECT_EQ(verdict_on({{"Node/worker-1", Traces::cordon}}), Verdict::fail);
  EXPECT_EQ(verdict_on({{"DaemonSet/kube-system/kube-proxy", "has skidpad.dev/update-strategy-before"}}), Verdict::fail);
}

TEST(Traces, OfTheOwnerAreHisOwn) {
  testing::Story story;
  for (const char* node : {"Node/closed", "Node/opened"}) story.event(history::event_kind::object, node, {{"unschedulable", true}});
  story.event(history::event_kind::object, "Node/opened", {{"unschedulable", false}});
  story.event(history::event_kind::phase, "faults", Json::object());
  const Json left = {{"object", "Node/closed"}, {"what", Traces::cordon}};
  story.event(Traces::kind, "after", {{"left", Json::array({left})}});
  EXPECT_EQ(testing::judged(guarantee::no_traces_left, story.record).verdict, Verdict::pass);
  story.event(Traces::kind, "after", {{"left", Json::array({left, {{"object", "Node/opened"}, {"what", Traces::cordon}}})}});
  EXPECT_EQ(testing::judged(guarantee::no_traces_left, story.record).verdict, Verdict::fail);
  testing::Story drained;
  drained.inject("upgrade_cluster", {"worker-1"});
  EXPECT_EQ(verdict_on({{"Node/worker-1", Traces::cordon}}, drained), Verdict::fail);
  drained.inject("drain_node", {"worker-1"});
  EXPECT_EQ(verdict_on({{"Node/worker-1", Traces::cordon}}, drained), Verdict::pass);
  EXPECT_EQ(verdict_on({{"Node/worker-2", Traces::cordon}}, drained), Verdict::fail);
  drained.heal("drain_node");
  EXPECT_EQ(verdict_on({{"Node/worker-1", Traces::cordon}}, drained), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
