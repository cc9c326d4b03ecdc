#include "harness/cli/kind/kind_releases.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

TEST(KindReleases, RefuseAGoalThatNoUpgradeReaches) {
  for (const char* to : {"v1.35.0", "1.33.4", "v1.32.8", "v1.34", "latest", "v1.34.3 "}) {
    EXPECT_THROW(find_kind_releases("v1.33.4", to), UsageError) << to;
  }
}

TEST(KindReleases, AreStagedUnlessTheyAreOnlyThereToBeRefused) {
  scenario::RunPlan plan;
  plan.release = "v1.33.4";
  EXPECT_TRUE(releases_to_stage(plan).empty());
  plan.options.kubernetes_releases = {{.version = "v1.33.5"}, {.version = "v1.34.3"}};
  plan.releases = {{.version = "v1.35.0"}, {.version = "v1.33.5", .flaw = cluster::ReleaseFlaw::ends_at_start}, {.version = "v1.34.3"}};
  std::vector<std::string> steps;
  for (const StagedRelease& release : releases_to_stage(plan)) steps.push_back(release.verb + " " + release.version);
  EXPECT_EQ(steps, (std::vector<std::string>{"keep v1.33.4", "break v1.33.5", "copy v1.34.3"}));
}

}  // namespace
}  // namespace skidpad::cli
