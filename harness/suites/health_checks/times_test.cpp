#include "harness/suites/health_checks/times.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::suites::health_checks::times_test {
namespace {

using namespace std::chrono_literals;

Times drawn(runtime::Random& random) {
  std::vector<Interval> parts(random.below(5));
  for (Interval& part : parts) {
    part.begin = std::chrono::seconds(random.below(30));
    part.end = part.begin + std::chrono::seconds(random.below(8));
  }
  return Times(parts);
}

TEST(Times, AgreeWithLogicAtEveryMoment) {
  runtime::Random random(1);
  for (int round = 0; round < 100; ++round) {
    const Times a = drawn(random), b = drawn(random), c = drawn(random);
    for (Duration time = 500ms; time < 40s; time += 1s) {
      ASSERT_EQ((a & b).contains(time), a.contains(time) && b.contains(time));
      ASSERT_EQ((a | b).contains(time), a.contains(time) || b.contains(time));
      ASSERT_EQ((a - b).contains(time), a.contains(time) && !b.contains(time));
      ASSERT_EQ(a.after(2s).contains(time), a.covers({time - 2s, time}));
      ASSERT_EQ(a.prolonged(2s).contains(time), a.touches({time - 2s, time}));
      ASSERT_EQ(at_least(2, {a, b, c}).contains(time), a.contains(time) + b.contains(time) + c.contains(time) >= 2);
    }
  }
}

TEST(Times, StaySplitInAnIntersection) {
  const Times pieces = Times({{0s, 10s}}).split_at({4s}) & Times({{1s, 20s}});
  EXPECT_TRUE(pieces.covers({1s, 4s}));
  EXPECT_FALSE(pieces.covers({3s, 5s}));
}

}  // namespace
}  // namespace skidpad::suites::health_checks::times_test
