// How many nodes a controller replaced of which nobody knows the names of its metrics and Events.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

TEST(NodesReplaced, AreToldByWhatWasOrdered) {
  testing::Story story;
  story.record.header.expectations.remediation_metric = "";
  const auto verdict = [&story](int expected) {
    testing::Story ended = story;
    ended.record.header.expectations.nodes_replaced = expected;
    ended.end();
    return testing::judged(guarantee::nodes_replaced_exactly, ended.record).verdict;
  };
  EXPECT_EQ(verdict(0), Verdict::pass);
  EXPECT_EQ(verdict(1), Verdict::fail);
  const auto asked = [](const char* verb, int tries, int failures) {
    return Json{{"machine", "worker-1"}, {"verb", verb}, {"tries", tries}, {"failures", failures}};
  };
  story.event(core::MachineRequests::kind, "after", {{"requests", {asked("create", 3, 2), asked("delete", 1, 0)}}});
  EXPECT_EQ(verdict(1), Verdict::pass);
  EXPECT_EQ(verdict(0), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::node_healing
