#include "harness/check/outdated_status.hpp"

#include <gtest/gtest.h>

#include "harness/check/release_events.hpp"
#include "harness/check/testing/story.hpp"

namespace skidpad::check {
namespace {

/// The status of a refused wish, and then the same with these changes.
std::size_t outdated_after(const Json& changes) {
  testing::Story story;
  Json status = {{"seen", true}, {"desired", "v1.34.1"}, {"failure", "it skips v1.33"}, {"conditions", {{"Upgradeable", "True"}}}};
  story.event(cluster_version_event, "version", status);
  status.update(changes);
  story.event(cluster_version_event, "version", status);
  return outdated_statements(story.record).size();
}

TEST(OutdatedStatus, IsTheRefusalOfAnotherWish) {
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
}  // namespace skidpad::check
