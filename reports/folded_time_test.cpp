#include "reports/folded_time.hpp"

#include <gtest/gtest.h>

namespace skidpad::reports {
namespace {

TEST(FoldedTime, GivesASkippedWeekAMinuteAndNoTicks) {
  const FoldedTime axis({{std::chrono::seconds(100), std::chrono::seconds(604'900)}});
  EXPECT_DOUBLE_EQ(axis.place_of(90), 90);
  EXPECT_DOUBLE_EQ(axis.place_of(604'910), 170);
  EXPECT_EQ(axis.ticks(10, 605'000, 60), (std::vector<double>{60, 604'920, 604'980}));
}

}  // namespace
}  // namespace skidpad::reports
