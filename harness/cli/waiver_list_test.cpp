#include "harness/cli/waiver_list.hpp"

#include "harness/scenario/scenario_testing.hpp"

namespace skidpad::cli {
namespace {

TEST(WaiverList, IsTheOneInTheDocumentation) {
  constexpr std::string_view begin = "<!-- reference: begin, written by the tests of the command line -->\n";
  const auto file = scenario::testing::source_folder() / "docs/waivers.md";
  const std::string text = scenario::testing::read_file(file);
  const auto from = text.find(begin), to = text.find("<!-- reference: end -->\n");
  ASSERT_NE(from, std::string::npos);
  ASSERT_NE(to, std::string::npos);
  scenario::testing::expect_golden(file, text.substr(0, from + begin.size()) + "\n" + waiver_table() + "\n" + text.substr(to));
}

}  // namespace
}  // namespace skidpad::cli
