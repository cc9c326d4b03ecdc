#include "harness/scenario/layout.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::scenario {
namespace {

std::string trouble_in(std::string_view text) {
  const auto found = find_layout_trouble(text, 99);
  return found ? std::to_string(found->position.line) + ":" + std::to_string(found->position.column) + " " + found->what : "";
}

TEST(Layout, NamesTheLineThatIsUnlikeItsNeighbours) {
  EXPECT_EQ(trouble_in("a:\n    b: 1\n  c: 2\n"), "3:3 begins in column 3, where nothing above it does; expected column 5, as line 2 does");
  EXPECT_EQ(trouble_in("a:\n  - b: 1\n    c: 2\n   d: 3\n"),
            "4:4 begins in column 4, where nothing above it does; expected column 5, as line 3 does");
  EXPECT_EQ(trouble_in("a:\nb: 1\n  c: 2\n"),
            "3:3 is indented deeper than line 2, which has a value already; expected both to begin in the same column");
  EXPECT_EQ(trouble_in("a:\n  b 2s\n  c: 2\n"), "2:3 \"b 2s\" has no colon; expected KEY: VALUE");
  EXPECT_EQ(trouble_in("a: 1\nb 2\n"), "2:1 \"b 2\" has no colon; expected KEY: VALUE");
}

TEST(Layout, SkipsBlocksOfText) {
  EXPECT_EQ(trouble_in("a: |\n  b: 1\n    c: 2\n  plain words\nd 2\n"), "5:1 \"d 2\" has no colon; expected KEY: VALUE");
}

TEST(Layout, FindsNothingInScenariosThatAreRight) {
  for (const auto& file : testing::tree_scenarios()) EXPECT_EQ(trouble_in(testing::read_file(file)), "") << file;
}

}  // namespace
}  // namespace skidpad::scenario
