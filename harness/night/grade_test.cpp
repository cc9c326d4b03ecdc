#include "harness/night/grade.hpp"

#include <gtest/gtest.h>

namespace skidpad::night {
namespace {

using check::Verdict;

std::vector<reports::NightCell> cells(std::size_t passed, std::size_t failed, std::size_t unknown = 0,
                                      const std::string& guarantee = "recovery_within_limit") {
  std::vector<reports::NightCell> all;
  const auto add = [&all](std::size_t count, Verdict verdict, std::vector<std::string> broken) {
    for (std::size_t i = 0; i < count; ++i) {
      reports::NightRun run;
      run.verdict = verdict;
      run.failed = broken;
      reports::NightCell cell;
      cell.verdict = verdict;
      cell.runs.push_back(std::move(run));
      all.push_back(std::move(cell));
    }
  };
  add(passed, Verdict::pass, {});
  add(failed, Verdict::fail, {guarantee});
  add(unknown, Verdict::unknown, {});
  add(40, Verdict::not_applicable, {});
  return all;
}

TEST(Grade, CountsWhatAppliesAlone) {
  EXPECT_EQ(grade_of(cells(12, 0)).letter, 'A');
  EXPECT_EQ(grade_of(cells(9, 1)).letter, 'B');
  EXPECT_EQ(grade_of(cells(8, 1)).letter, 'C');
  EXPECT_EQ(grade_of(cells(9, 0, 3)).letter, 'C');
  EXPECT_EQ(grade_of(cells(1, 1)).letter, 'D');
  EXPECT_EQ(grade_of(cells(1, 2)).letter, 'E');
  EXPECT_EQ(grade_of(cells(0, 0)).letter, '-');
  EXPECT_EQ(grade_of(cells(9, 1)).text, "grade B: 9 of 10 scenarios that apply passed, 1 failed");
}

TEST(Grade, IsTheWorstWhereWritesAreLost) {
  const Grade grade = grade_of(cells(99, 1, 0, "no_acknowledged_write_lost"));
  EXPECT_EQ(grade.letter, 'F');
  EXPECT_NE(grade.text.find("acknowledged writes were lost"), std::string::npos) << grade.text;
}

}  // namespace
}  // namespace skidpad::night
