// Redundancy that is missing at the end, deadlines, and faults that nobody felt.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

namespace kind = history::event_kind;

/// A scheduler is killed so many times and never comes back; the run ends some time after the last.
Verdict never_back_after(int kills, runtime::Duration watched, const char* effect = "process_ended") {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  const auto scheduler = [&](bool healthy) {
    story.event(kind::object, "Pod/kube-system/kube-scheduler-a", {{"change", "modified"}, {"layer", "controllers"}, {"healthy", healthy}});
  };
  scheduler(true);
  for (int kill = 0; kill < kills; ++kill) {
    story.event(kind::fault_injected, "kill-" + std::to_string(kill),
                {{"fault_kind", "kill_process"},
                 {"process", "kube_scheduler"},
                 {"layer", "controllers"},
                 {"targets", {"a"}},
                 {"effects", {effect}}});
  }
  scheduler(false);
  story.wait(watched);
  story.end();
  return testing::judged(guarantee::redundancy_restored, story.record).verdict;
}

TEST(RedundancyRestored, IsNotExcusedByAKubeletThatHoldsAProgramBack) {
  EXPECT_EQ(never_back_after(5, 60s), Verdict::fail);
  EXPECT_EQ(never_back_after(5, 200s), Verdict::fail);
  EXPECT_EQ(never_back_after(5, 60s, "process_frozen"), Verdict::fail);
  EXPECT_EQ(never_back_after(1, 60s), Verdict::fail);
}

/// An API server is killed and is back after `away`, if it is missed at all; the deadline is a minute.
history::RunRecord killed_api_server(std::optional<Duration> away) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.record.header.expectations.deadline = 1min;
  story.level("api", 3);
  story.inject("kill_process", {"control-plane-1"}, "kube_apiserver");
  story.steady("after");  // the fault is not felt yet
  if (away) {
    story.level("api", 2);
    story.wait(*away - 3s);
    story.level("api", 3);
  }
  story.steady("after");
  story.end();
  return story.record;
}

TEST(RecoveryWithinLimit, FailsForAMissedDeadline) {
  EXPECT_EQ(testing::judged(guarantee::recovery_within_limit, killed_api_server(60s)).verdict, Verdict::pass);
  EXPECT_EQ(testing::judged(guarantee::recovery_within_limit, killed_api_server(61s)).verdict, Verdict::fail);
}

TEST(RecoveryWithinLimit, HasNoTimeWhereNothingWasDisturbed) {
  const history::RunRecord felt = killed_api_server(20s), unfelt = killed_api_server(std::nullopt);
  EXPECT_EQ(JudgedRun(felt).recovery.recovery_time, Duration(20s));
  EXPECT_EQ(JudgedRun(unfelt).recovery.recovery_time, std::nullopt);
  EXPECT_EQ(testing::judged(guarantee::recovery_within_limit, unfelt).reason, "the faults disturbed nothing that the run watches");
}

}  // namespace
}  // namespace skidpad::suites::core
