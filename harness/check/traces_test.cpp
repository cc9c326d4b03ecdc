#include "harness/check/traces.hpp"

#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"

namespace skidpad::check {
namespace {

Verdict verdict_on(std::vector<std::pair<const char*, std::string_view>> left, std::vector<history::FaultInterval> faults = {}) {
  testing::Story story;
  Json told = Json::array();
  for (const auto& [object, what] : left) told.push_back({{"object", object}, {"what", what}});
  story.event(traces_event, "after", {{"left", std::move(told)}});
  return check_traces(story.record, faults).verdict;
}

TEST(Traces, AreLeftByNobody) {
  EXPECT_EQ(check_traces(testing::Story().record, {}).verdict, Verdict::not_applicable);
  EXPECT_EQ(verdict_on({}), Verdict::pass);
  EXPECT_EQ(verdict_on({{"Node/worker-1", cordon_trace}}), Verdict::fail);
  EXPECT_EQ(verdict_on({{"DaemonSet/kube-system/kube-proxy", "has skidpad.dev/update-strategy-before"}}), Verdict::fail);
}

TEST(Traces, OfTheOwnerAreHisOwn) {
  testing::Story story;
  for (const char* node : {"Node/closed", "Node/opened"}) story.event(history::event_kind::object, node, {{"unschedulable", true}});
  story.event(history::event_kind::object, "Node/opened", {{"unschedulable", false}});
  story.event(history::event_kind::fault_injected, "f", {});
  const Json left = {{"object", "Node/closed"}, {"what", cordon_trace}};
  story.event(traces_event, "after", {{"left", Json::array({left})}});
  EXPECT_EQ(check_traces(story.record, {}).verdict, Verdict::pass);
  story.event(traces_event, "after", {{"left", Json::array({left, {{"object", "Node/opened"}, {"what", cordon_trace}}})}});
  EXPECT_EQ(check_traces(story.record, {}).verdict, Verdict::fail);
  history::FaultInterval drained;
  drained.targets = {"worker-1"};
  drained.kind = "upgrade_cluster";
  EXPECT_EQ(verdict_on({{"Node/worker-1", cordon_trace}}, {drained}), Verdict::fail);
  drained.kind = "drain_node";
  EXPECT_EQ(verdict_on({{"Node/worker-1", cordon_trace}}, {drained}), Verdict::pass);
  EXPECT_EQ(verdict_on({{"Node/worker-2", cordon_trace}}, {drained}), Verdict::fail);
  drained.healed = runtime::Duration::zero();
  EXPECT_EQ(verdict_on({{"Node/worker-1", cordon_trace}}, {drained}), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::check
