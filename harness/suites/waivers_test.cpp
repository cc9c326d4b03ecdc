// Each waiver has a record that needs it, and records just outside it that fail. The cases are in each suite's waivers_test.cpp.
#include <gmock/gmock.h>
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases {

/// For GoogleTest, which would print its bytes.
void PrintTo(const Case& one, std::ostream* out) { *out << one.waiver; }

namespace {

using namespace std::string_view_literals;
using check::Waiver;

/// So far inside and outside a bound.
constexpr Duration margin = 500ms;

class WaiverCase : public ::testing::TestWithParam<Case> {
 protected:
  const Case& one = GetParam();

  Spot spot(Duration time, bool ends_there = false) const {
    return {onset + time, ends_there, one.where, std::nullopt, one.lasts.value_or(0s)};
  }
  /// Just before the end; long after the beginning if there is none.
  Spot inside() const { return spot(one.until.value_or(1h) - margin); }

  check::Guarantee judged(const Spot& spot, std::span<const Waiver> table = check::waivers(), bool is_impaired = true) const {
    Timeline run;
    if (is_impaired) one.impairment(run);
    one.offence.write(run, spot);
    const history::RunRecord record = run.finished();
    return check::judge(*one.offence.guarantee, check::JudgedRun(record), table);
  }

  void expect_failure(const check::Guarantee& result, std::string_view when) const {
    EXPECT_EQ(name(result.verdict), "fail"sv) << when << ": " << result.reason;
    for (const check::Violation& violation : result.violations) {
      EXPECT_EQ(violation.charge.rule, one.offence.rule) << when << ": " << violation.evidence;
    }
  }

  /// It is waived there, and it takes this waiver.
  void expect_need(const Spot& spot, bool leaves_doubt, std::string_view when) const {
    const check::Guarantee result = judged(spot);
    EXPECT_EQ(name(result.verdict), leaves_doubt ? "unknown"sv : "pass"sv) << when << ": " << result.reason;
    EXPECT_THAT(result.waived, ::testing::Contains(::testing::Field(&check::Waived::waivers, ::testing::Contains(one.waiver)))) << when;
    std::vector<Waiver> others(check::waivers().begin(), check::waivers().end());
    std::erase_if(others, [this](const Waiver& waiver) { return waiver.name == one.waiver; });
    expect_failure(judged(spot, others), std::string(when) + ", without the waiver");
  }
};

TEST_P(WaiverCase, IsNeededJustInsideItsBounds) {
  expect_need(inside(), one.leaves_doubt || one.offence.lasts_to_the_end, "before its end");
  if (one.from) expect_need(spot(*one.from + margin, true), one.leaves_doubt, "after its beginning");
  if (one.longest) expect_need({onset + one.from.value() + margin, false, one.where, one.longest}, one.leaves_doubt, "at its longest");
}

TEST_P(WaiverCase, ExcusesNothingJustOutsideThem) {
  if (one.until) expect_failure(judged(spot(*one.until + margin)), "after its end");
  if (one.from) expect_failure(judged(spot(*one.from - margin, true)), "before its beginning");
  if (one.longest) {
    expect_failure(judged({onset + one.from.value() + margin, false, one.where, *one.longest + margin}), "beyond its longest");
  }
  if (!one.elsewhere.empty()) {
    expect_failure(judged({inside().at, false, one.elsewhere, std::nullopt, one.lasts.value_or(0s)}), "on " + one.elsewhere);
  }
  expect_failure(judged(inside(), check::waivers(), false), "without the impairment");
}

/// "api_failover", and then "api_failover_2".
std::string name_of_case(const ::testing::TestParamInfo<Case>& info) {
  const auto before = std::ranges::count(std::span(all_cases()).first(info.index), info.param.waiver, &Case::waiver);
  return std::string(info.param.waiver) + (before == 0 ? "" : "_" + std::to_string(before + 1));
}

INSTANTIATE_TEST_SUITE_P(Table, WaiverCase, ::testing::ValuesIn(all_cases()), name_of_case);

TEST(WaiverTable, EachWaiverHasANameOfItsOwnAndACaseForEachBound) {
  for (const Waiver& waiver : check::waivers()) {
    SCOPED_TRACE(waiver.name);
    EXPECT_EQ(std::ranges::count(check::waivers(), waiver.name, &Waiver::name), 1);
    const auto one = std::ranges::find(all_cases(), waiver.name, &Case::waiver);
    if (one == all_cases().end()) {
      ADD_FAILURE() << "it has no case in its suite's waivers_test.cpp";
      continue;
    }
    EXPECT_TRUE(one->from || one->until);
    EXPECT_EQ(!one->elsewhere.empty(), waiver.scope == check::Scope::subject);
    EXPECT_EQ(one->longest.has_value(), waiver.longest.has_value());
  }
}

/// The text of the file that defines the guarantee, and of those beside it that define none and so are parts of other judges.
std::string source_of(const check::GuaranteeType& guarantee) {
  static const auto judges = [] {
    std::map<std::filesystem::path, std::string> texts;
    for (const auto& file : std::filesystem::recursive_directory_iterator(SKIDPAD_SOURCE_DIR "/harness")) {
      if (file.path().parent_path().filename() != "judges" || !file.is_regular_file() || file.path().string().ends_with("_test.cpp")) {
        continue;
      }
      std::ifstream in(file.path());
      std::getline(in, texts[file.path()], '\0');
    }
    return texts;
  }();
  constexpr std::string_view definition = "const GuaranteeType guarantee::";
  const auto has = [](const std::string& text, std::string_view part) { return text.find(part) != std::string::npos; };
  const auto own = std::ranges::find_if(
      judges, [&](const auto& file) { return has(file.second, std::string(definition) + std::string(guarantee.name) + "{"); });
  if (own == judges.end()) return "";
  std::string source = own->second;
  for (const auto& [path, text] : judges) source += path.parent_path() == own->first.parent_path() && !has(text, definition) ? text : "";
  return source;
}

// A rule is a literal in its judge. A waiver that misspells one, or outlives it, would cover nothing and nobody would notice.
TEST(WaiverTable, NamesOnlyRulesThatTheJudgesHave) {
  for (const Waiver& waiver : check::waivers()) {
    for (const auto& [guarantee, rule] : waiver.covers) {
      EXPECT_THAT(check::guarantee_types(), ::testing::Contains(guarantee))
          << waiver.name << " covers " << guarantee->name << ", which no suite lists";
      EXPECT_TRUE(rule.empty() || source_of(*guarantee).find('"' + std::string(rule) + '"') != std::string::npos)
          << waiver.name << " covers " << guarantee->name << "/" << rule;
    }
  }
}

}  // namespace
}  // namespace skidpad::suites::waiver_cases
