#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/upgrades/judges.hpp"

namespace skidpad::suites::upgrades {
namespace {

/// The status of a refused wish, and then the same with these changes.
std::size_t outdated_after(const Json& changes) {
  testing::Story story;
  Json status = {{"seen", true}, {"desired", "v1.34.1"}, {"failure", "it skips v1.33"}, {"conditions", {{"Upgradeable", "True"}}}};
  story.event(ClusterVersion::kind, "version", status);
  status.update(changes);
  story.event(ClusterVersion::kind, "version", status);
  return testing::judged(guarantee::release_status_truthful, story.record).violations.size();
}

TEST(OutdatedStatus, IsTheRefusalOfAnotherRequest) {
  EXPECT_EQ(outdated_after({{"desired", "v1.32.1"}}), 1);
  EXPECT_EQ(outdated_after({{"desired", "v1.32.1"}, {"failure", ""}}), 0);
  EXPECT_EQ(outdated_after({{"desired", "v1.32.1"}, {"seen", false}}), 0);
  EXPECT_EQ(outdated_after({{"desired", "v1.32.1"}, {"conditions", {{"Upgradeable", "False"}}}}), 0);
}

TEST(OutdatedStatus, IsAFailureOnTheWayToWhatIsDesired) {
  EXPECT_EQ(outdated_after({{"going_to", "v1.34.1"}}), 1);
  EXPECT_EQ(outdated_after({{"going_to", "v1.34.1"}, {"back", true}}), 0);
  EXPECT_EQ(outdated_after({{"going_to", "v1.33.1"}}), 0);
}

TEST(OutdatedStatus, IsATrialOnTheWayBack) {
  EXPECT_EQ(outdated_after({{"going_to", "v1.33.1"}, {"on_trial_ms", 1000}}), 0);
  EXPECT_EQ(outdated_after({{"going_to", "v1.33.1"}, {"on_trial_ms", 1000}, {"back", true}}), 1);
}

}  // namespace
}  // namespace skidpad::suites::upgrades
