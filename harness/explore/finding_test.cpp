#include "harness/explore/finding.hpp"

#include <gtest/gtest.h>

namespace skidpad::explore {
namespace {

TEST(Findings, AreGroupedByWhatBrokeWithTheSmallestInFront) {
  const auto groups = grouped({{.scenario = "a", .failed = {"rare"}, .faults = 1},
                               {.scenario = "b", .failed = {"common", "rare"}, .faults = 5},
                               {.scenario = "c", .failed = {"common"}, .faults = 2},
                               {.scenario = "d", .failed = {"common"}, .faults = 2}});
  ASSERT_EQ(groups.size(), 2U);
  EXPECT_EQ(groups[0].size(), 3U);
  EXPECT_EQ(groups[0].front().scenario, "c");
  EXPECT_EQ(groups[1].front().scenario, "a");
}

}  // namespace
}  // namespace skidpad::explore
