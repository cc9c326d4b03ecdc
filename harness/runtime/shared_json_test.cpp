#include "harness/runtime/shared_json.hpp"

#include <gtest/gtest.h>

namespace skidpad::runtime {
namespace {

TEST(SharedJson, SharesAValueWhileItIsHeld) {
  const auto first = read_shared_json(R"({"a":[1]})");
  EXPECT_EQ(*first, Json::parse(R"({"a":[1]})"));
  EXPECT_EQ(read_shared_json(R"({"a":[1]})"), first);
  EXPECT_NE(read_shared_json(R"({"a":[2]})"), first);
  EXPECT_EQ(read_shared_json("{"), nullptr);
  EXPECT_EQ(read_shared_json("18446744073709551616")->type(), Json::value_t::number_float);
}

TEST(SharedJson, AReaderTakesTheWritersValueAndParsesOnceThatHasGone) {
  auto written = std::make_shared<const Json>(Json{{"b", 1}});
  share_json(R"({"b":1})", written);
  EXPECT_EQ(read_shared_json(R"({"b":1})"), written);
  EXPECT_EQ(written.use_count(), 1);
  written.reset();
  EXPECT_EQ(*read_shared_json(R"({"b":1})"), (Json{{"b", 1}}));
}

TEST(SharedJson, TextsThatMeetInOnePlaceKeepTheirOwnValues) {
  std::vector<std::shared_ptr<const Json>> held;
  for (int number = 0; number < 10'000; ++number) {
    held.push_back(read_shared_json(std::to_string(number)));
    ASSERT_EQ(*held.back(), number);
  }
}

}  // namespace
}  // namespace skidpad::runtime
