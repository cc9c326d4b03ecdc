// Copies of pods that still run after the recovery.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/events.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

TEST(CheckpointsSettled, FailsForACopyThatStillRuns) {
  EXPECT_EQ(testing::judged(guarantee::checkpoints_settled, {}).verdict, Verdict::unknown);
  // Records of earlier releases have them in the inventory.
  for (const std::string_view kind : {RunningCopies::kind, core::Inventory::kind}) {
    for (const auto& [copies, verdict] :
         {std::pair(Json::array(), Verdict::pass), std::pair(Json::array({"kube-system/kube-apiserver-x"}), Verdict::fail)}) {
      testing::Story story;
      story.event(kind, "after", {{"copies", copies}});
      EXPECT_EQ(testing::judged(guarantee::checkpoints_settled, story.record).verdict, verdict) << kind;
    }
  }
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
