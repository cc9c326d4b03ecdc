// Good records, the smallest bad ones, and cut ones.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

history::Event inventory(const char* when, Json objects) {
  history::Event event;
  event.kind = Inventory::kind;
  event.subject = when;
  event.fields = {{"objects", std::move(objects)}};
  return event;
}

history::RunRecord record(std::vector<history::Event> events) {
  history::RunRecord record;
  record.events = std::move(events);
  return record;
}

const Json two = {{"Secret/a/b", "1"}, {"Node//n", "2"}};

TEST(Inventory, TheSameObjectsPassAndNewOnesMayCome) {
  const Json three = {{"Secret/a/b", "1"}, {"Node//n", "2"}, {"Node//new", "3"}};
  EXPECT_EQ(testing::judged(guarantee::objects_preserved, record({inventory("before", two), inventory("after", three)})).verdict,
            Verdict::pass);
}

TEST(Inventory, OneLostOrReplacedFails) {
  const Json lost = {{"Secret/a/b", "1"}};
  const Json replaced = {{"Secret/a/b", "1"}, {"Node//n", "9"}};
  for (const Json& after : {lost, replaced}) {
    const Guarantee result = testing::judged(guarantee::objects_preserved, record({inventory("before", two), inventory("after", after)}));
    EXPECT_EQ(result.verdict, Verdict::fail);
    ASSERT_EQ(result.evidence.size(), 1u);
    EXPECT_EQ(result.violations.front().charge.subject, "Node//n");
  }
}

TEST(Inventory, WithoutBothLooksNothingIsKnown) {
  EXPECT_EQ(testing::judged(guarantee::objects_preserved, record({inventory("before", two)})).verdict, Verdict::unknown);
  EXPECT_EQ(testing::judged(guarantee::objects_preserved, record({inventory("before", Json::object()), inventory("after", two)})).verdict,
            Verdict::unknown);
}

}  // namespace
}  // namespace skidpad::suites::core
