#include "controllers/version_operator/stopwatch.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::version_operator {
namespace {

using namespace std::chrono_literals;

constexpr runtime::Instant start(24h);
constexpr runtime::WallTime noon(12h);

TEST(Stopwatch, CountsByItsOwnClockWhatItSawBegin) {
  Stopwatch watch;
  EXPECT_EQ(watch.read(std::nullopt, start, noon), 0s);
  EXPECT_EQ(watch.read(noon, start + 1s, noon + 1h), 0s);
  EXPECT_EQ(watch.read(noon, start + 11s, noon - 1h), 10s);
  EXPECT_EQ(watch.read(noon + 1s, start + 12s, noon + 1h), 0s);
}

TEST(Stopwatch, TakesOverByTheCalendar) {
  Stopwatch watch;
  EXPECT_EQ(watch.read(noon, start, noon + 1h), 1h);
  watch.forget();
  EXPECT_EQ(watch.read(noon, start + 1s, noon - 1h), 0s) << "dated in the future";
}

TEST(Stopwatch, BoundsWhatNobodySaw) {
  Stopwatch watch(5min);
  EXPECT_EQ(watch.read(noon, start, noon + 1h), 5min);
  EXPECT_EQ(watch.read(noon, start + 4min, noon), 9min);
  EXPECT_EQ(watch.read(noon, start + 1h, noon), 5min);
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
