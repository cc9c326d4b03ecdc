#include "harness/night/grade.hpp"

#include <algorithm>

#include "harness/check/describe.hpp"

namespace skidpad::night {

using check::Verdict;

namespace {

bool lost_writes(const reports::NightCell& cell) {
  constexpr std::string_view about_writes[] = {"no_acknowledged_write_lost", "linearizable"};
  return std::any_of(cell.runs.begin(), cell.runs.end(), [&](const reports::NightRun& run) {
    return std::any_of(run.failed.begin(), run.failed.end(), [&](const std::string& name) {
      return std::find(std::begin(about_writes), std::end(about_writes), name) != std::end(about_writes);
    });
  });
}

char letter_of(std::size_t passed, std::size_t applied) {
  if (passed == applied) return 'A';
  if (passed * 10 >= applied * 9) return 'B';
  if (passed * 4 >= applied * 3) return 'C';
  return passed * 2 >= applied ? 'D' : 'E';
}

}  // namespace

Grade grade_of(const std::vector<reports::NightCell>& cells) {
  std::size_t passed = 0, failed = 0, unknown = 0, not_run = 0;
  bool loses = false;
  for (const reports::NightCell& cell : cells) {
    not_run += !cell.is_known();
    if (!cell.is_known() || cell.verdict == Verdict::not_applicable) continue;
    passed += cell.verdict == Verdict::pass;
    failed += cell.verdict == Verdict::fail;
    unknown += cell.verdict == Verdict::unknown;
    loses = loses || lost_writes(cell);
  }
  const std::size_t applied = passed + failed + unknown;
  Grade grade;
  if (applied == 0) {
    grade.text = not_run > 0 ? "no grade yet" : "no grade: no scenario applied";
  } else {
    grade.letter = loses ? 'F' : letter_of(passed, applied);
    grade.text = std::string("grade ") + grade.letter + ": " + std::to_string(passed) + " of " + check::counted(applied, "scenario") +
                 " that apply passed";
    if (failed > 0) grade.text += ", " + std::to_string(failed) + " failed";
    if (unknown > 0) grade.text += ", " + std::to_string(unknown) + " unknown";
    if (loses) grade.text += "; acknowledged writes were lost";
  }
  if (not_run > 0) grade.text += "; " + std::to_string(not_run) + " not run yet";
  return grade;
}

}  // namespace skidpad::night
