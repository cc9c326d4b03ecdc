#include "harness/history/value_ranges.hpp"

#include <gtest/gtest.h>

#include <algorithm>
#include <limits>

#include "harness/runtime/random.hpp"

namespace skidpad::history::value_ranges_test {
namespace {

using Values = std::vector<std::int64_t>;

TEST(ValueRanges, KeepDuplicatesAndNegativeValues) { EXPECT_EQ(to_ranges(Values{-2, -1, 1, 2, 3, 3, 7}), "-2..-1 1..3 3 7"); }

TEST(ValueRanges, ReadBackWhatTheyWrote) {
  constexpr std::int64_t starts[] = {std::numeric_limits<std::int64_t>::min(), -20, std::numeric_limits<std::int64_t>::max() - 39};
  runtime::Random random(1);
  for (int round = 0; round < 2000; ++round) {
    Values values(random.below(60));
    for (std::int64_t& value : values) value = starts[random.below(3)] + std::int64_t(random.below(40));
    std::ranges::sort(values);
    ASSERT_EQ(parse_ranges(to_ranges(values)), values);
  }
}

TEST(ValueRanges, RefuseOtherTextAndHugeRanges) {
  for (const char* text : {" 1", "1 ", "1..", "2..1", "2 1", "1,2", "x", "1..99999999999", "-9223372036854775808..9223372036854775807"}) {
    EXPECT_EQ(parse_ranges(text), std::nullopt) << text;
  }
}

}  // namespace
}  // namespace skidpad::history::value_ranges_test
