// When the healer must not act: beside another replacement, above its fuse, and before the time of a worker is up.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

TEST(Remediations, MayFollowButNotOverlapEachOther) {
  // "b" is replaced from 5 s to 9 s, and "a" from the start.
  const auto verdict = [](std::optional<Duration> first_ends, int at_once_max) {
    history::RunRecord record = testing::told([first_ends](history::Recorder& recorder) {
      recorder.remediation(0s, "a", "started", "");
      recorder.remediation(5s, "b", "started", "");
      if (first_ends) recorder.remediation(*first_ends, "a", "finished", "");
      recorder.remediation(9s, "b", "finished", "");
    });
    record.header.expectations.remediations_at_once_max = at_once_max;
    return testing::judged(guarantee::one_remediation_at_a_time, record).verdict;
  };
  EXPECT_EQ(verdict(5s, 1), Verdict::pass);
  EXPECT_EQ(verdict(6s, 1), Verdict::fail);
  EXPECT_EQ(verdict(std::nullopt, 1), Verdict::fail);
  EXPECT_EQ(verdict(6s, 2), Verdict::pass);
}

TEST(Fuse, AlwaysAllowsOneAndNothingAboveItsLimit) {
  const auto verdict = [](int unhealthy, int unhealthy_max) {
    testing::Story story;
    story.record.header.expectations.unhealthy_nodes_max = unhealthy_max;
    for (int worker = 0; worker < 5; ++worker) {
      story.event("object", "Node/" + std::to_string(worker), {{"worker", true}, {"healthy", worker >= unhealthy}});
    }
    story.event("remediation", "0", {{"state", "started"}});
    return testing::judged(guarantee::fuse_respected, story.record).verdict;
  };
  EXPECT_EQ(verdict(1, 0), Verdict::pass);
  EXPECT_EQ(verdict(2, 2), Verdict::pass);
  EXPECT_EQ(verdict(3, 2), Verdict::fail);
}

TEST(HealerPatient, IsOwedAgainToAWorkerWhoseMarkWasTakenBack) {
  for (const auto& [wish_then, verdict] : {std::pair("replace", Verdict::pass), std::pair("", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    const auto worker = [&story](bool healthy, const char* wish) {
      story.event("object", "Node/a", {{"worker", true}, {"healthy", healthy}, {"wish", wish}});
    };
    story.inject("mark_node", {"a"});
    worker(true, "replace");
    worker(true, wish_then);
    story.wait(10min);
    worker(false, wish_then);
    story.event("remediation", "a", {{"state", "started"}});
    EXPECT_EQ(testing::judged(guarantee::healer_patient, story.record).verdict, verdict) << wish_then;
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
