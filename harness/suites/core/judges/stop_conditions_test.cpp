#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

history::Event event(std::string_view kind, Json fields) {
  history::Event made;
  made.kind = kind;
  made.subject = "run";
  made.fields = std::move(fields);
  return made;
}

TEST(StopConditions, FailARunThatOneOfThemEnded) {
  history::RunRecord record;
  EXPECT_EQ(testing::judged(guarantee::stayed_within_limits, record).verdict, Verdict::not_applicable);
  record.events.push_back(event(StopConditions::kind, {{"watched", {"no API server ready for 60s", "fewer than 3 nodes ready"}}}));
  const Guarantee kept = testing::judged(guarantee::stayed_within_limits, record);
  EXPECT_EQ(kept.verdict, Verdict::pass);
  EXPECT_EQ(kept.reason, "none was met: no API server ready for 60s and fewer than 3 nodes ready");
  record.events.push_back(event(Blind::kind, {{"reason", "Prometheus did not answer"}}));
  EXPECT_EQ(testing::judged(guarantee::stayed_within_limits, record).verdict, Verdict::unknown);
  record.events.push_back(
      event(Stopped::kind, {{"condition", "nodes_ready_below"}, {"reason", "2 nodes were ready, and stop_when wants 3"}}));
  const Guarantee stopped = testing::judged(guarantee::stayed_within_limits, record);
  EXPECT_EQ(stopped.verdict, Verdict::fail);
  EXPECT_EQ(stopped.reason, "at 0 s: 2 nodes were ready, and stop_when wants 3");
}

}  // namespace
}  // namespace skidpad::suites::core
