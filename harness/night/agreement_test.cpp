#include "harness/night/agreement.hpp"

#include <gtest/gtest.h>

namespace skidpad::night::agreement_test {
namespace {

using check::Verdict;

MeasuredRun passed(std::optional<double> recovery, double floor, double downtime) {
  return {Verdict::pass, "fast", recovery, floor, {{"api", downtime}}};
}

TEST(Agreement, MarksExactlyWhatDiffers) {
  const struct {
    const char* name;
    MeasuredRun sim;
    std::optional<MeasuredRun> kind;
    const char* cells;
    const char* summary;
  } cases[] = {
      {"a quarter", passed(100, 100, 8), passed(125, 100, 10), "pass | 125 s / 100 s = 1.25 | 10 s |",
       "1 of 1. Verdicts differ in 0, and times in 0"},
      {"slower", passed(100, 100, 8), passed(126, 100, 8), "pass | **126 s / 100 s = 1.26** | 8 s |", "times in 1"},
      {"faster", passed(100, 100, 8), passed(50, 100, 0), "pass | **50 s / 100 s = 0.5** | **0 s** |", "times in 1"},
      {"other timers", passed(110, 100, 0), passed(22, 20, 0), "pass | 22 s / 20 s = 1.1 | 0 s |", "times in 0"},
      {"no floor", passed(10, 0, 0), passed(20, 0, 0), "pass | **20 s** | 0 s |", "times in 1"},
      {"within a second", passed(0.1, 0, 0), passed(1, 0, 1), "pass | 1 s | 1 s |", "times in 0"},
      {"no recovery", passed(10, 0, 0), passed(std::nullopt, 5, 0), "pass | **-** | 0 s |", "times in 1"},
      {"own probe", passed(1, 0, 2), MeasuredRun{Verdict::pass, "", 1, 0, {{"api", 2}, {"etcd", 50}}}, "pass | 1 s | 2 s |", "times in 0"},
      {"unknown", passed(1, 0, 0), MeasuredRun{Verdict::unknown, "", 1}, "**unknown** | 1 s | - |", "Verdicts differ in 1"},
      {"not applicable", passed(1, 0, 0), MeasuredRun{Verdict::not_applicable}, "n/a | | |", "0 of 1. Verdicts differ in 0"},
      {"missing", passed(1, 0, 0), std::nullopt, "missing | | |", "0 of 1. Verdicts differ in 0"},
  };
  for (const auto& one : cases) {
    const std::string table = compare_runs({{"sim", {{"loss", one.sim}}}, {"kind", {{"loss", one.kind}}}}).markdown;
    EXPECT_TRUE(table.ends_with("| " + std::string(one.cells) + "\n")) << one.name << "\n" << table;
    EXPECT_NE(table.find(one.summary), std::string::npos) << one.name << "\n" << table;
  }
}

TEST(Agreement, KeepsNamesAsText) {
  const std::string table = compare_runs({{"<b>", {{"a|b", passed(1, 0, 0)}}}}).markdown;
  EXPECT_NE(table.find("| a&#124;b | &#60;b&#62; |"), std::string::npos) << table;
}

}  // namespace
}  // namespace skidpad::night::agreement_test
