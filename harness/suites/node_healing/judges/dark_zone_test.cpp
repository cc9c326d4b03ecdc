#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// Both workers of a zone go, so far apart.
testing::Story zone_that_goes(runtime::Duration apart) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  for (const bool healthy : {true, false}) {
    for (const char* node : {"Node/a", "Node/b"}) {
      story.event(history::event_kind::object, node, {{"worker", true}, {"zone", "z"}, {"healthy", healthy}});
      story.wait(apart);
    }
  }
  story.wait(5min);
  return story;
}

Verdict verdict_with_replacement(testing::Story story) {
  story.event(history::event_kind::remediation, "a", {{"state", "started"}});
  story.end();
  return testing::judged(guarantee::dark_zone_left_alone, story.record).verdict;
}

TEST(DarkZoneLeftAlone, FailsOnlyIfItsWorkersWentAtOnce) {
  EXPECT_EQ(verdict_with_replacement(zone_that_goes(1s)), Verdict::fail);
  EXPECT_EQ(verdict_with_replacement(zone_that_goes(2min)), Verdict::pass);
}

TEST(DarkZoneLeftAlone, IsOverWhenOneIsBack) {
  testing::Story story = zone_that_goes(1s);
  story.event(history::event_kind::object, "Node/b", {{"worker", true}, {"zone", "z"}, {"healthy", true}});
  EXPECT_EQ(verdict_with_replacement(story), Verdict::pass);
}

TEST(DarkZoneLeftAlone, ExcusesAHealerThatWasHindered) {
  testing::Story story = zone_that_goes(1s);
  story.event(history::event_kind::fault_injected, "late",
              {{"fault_kind", "disturb_calls"}, {"process", "node_healer"}, {"targets", {"plane"}}});
  EXPECT_EQ(verdict_with_replacement(story), Verdict::pass);
}

TEST(DarkZoneLeftAlone, IsUnknownOfARecordThatIsCutShort) {
  EXPECT_EQ(testing::judged(guarantee::dark_zone_left_alone, zone_that_goes(1s).record).verdict, Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::node_healing
