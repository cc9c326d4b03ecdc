// Ways in which a night can be incomplete; none of them passes.
#include "harness/night/gaps.hpp"

#include <gtest/gtest.h>

#include "harness/night/merge.hpp"
#include "harness/night/night_reports.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

using check::Verdict;
using Gaps = std::vector<std::string>;

/// Of a night of twelve seeds, all of which passed.
Night passed_shard(Shard shard) {
  Night night;
  night.directory = "part-" + std::to_string(shard.index);
  night.header.started_at = "2026-12-21T01:00:00Z";
  night.header.shard = shard;
  night.header.programs["skidpad"] = {"aaaa"};
  night.header.matrix = {{"scenario_sha256", {{"a", "00"}}}, {"seeds", {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12}}};
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    const Cell cell{"a", "sim", "v1.32.13", "standalone", "fast", seed};
    (shard.has(cell) ? night.header.cells : night.header.cells_elsewhere).push_back(cell);
    if (shard.has(cell)) night.results.push_back({.cell = cell, .verdict = Verdict::pass, .run_seconds = 10});
  }
  return night;
}

Night merged_night(const std::vector<Night>& parts) {
  MergedNight merged = merge(parts);
  Night night{"all", merged.header, {}};
  for (const MergedRun& run : merged.runs) night.results.push_back(run.result);
  return night;
}

void expect_unknown(const std::vector<Night>& parts, const Gaps& gaps) {
  const reports::NightPicture picture = picture_of(merged_night(parts));
  EXPECT_EQ(reports::verdict_of(picture), Verdict::unknown);
  ASSERT_EQ(picture.gaps, gaps);
  for (const auto report : {reports::night_summary, reports::night_html, reports::night_markdown, reports::night_junit,
                            reports::night_annotations, reports::night_code_quality}) {
    EXPECT_NE(report(picture).find(gaps.front()), std::string::npos) << report(picture);
  }
}

TEST(NightGaps, AllPartsPassAndSoDoesAShardByItself) {
  EXPECT_EQ(reports::verdict_of(picture_of(passed_shard({1, 2}))), Verdict::pass);
  EXPECT_EQ(reports::verdict_of(picture_of(merged_night({merged_night({passed_shard({2, 2})}), passed_shard({1, 2})}))), Verdict::pass)
      << "as they arrive";
  EXPECT_EQ(reports::verdict_of(picture_of(merged_night({passed_shard({1, 3}), passed_shard({2, 2}), passed_shard({1, 2})}))),
            Verdict::pass)
      << "one division is whole";
}

TEST(NightGaps, AMissingPartIsNamed) {
  expect_unknown({passed_shard({2, 3})}, {"part 1/3 is missing", "part 3/3 is missing"});
  expect_unknown({passed_shard({1, 2}), passed_shard({1, 2})}, {"part 2/2 is missing"});
  expect_unknown({merged_night({passed_shard({1, 2})})}, {"part 2/2 is missing"});
  expect_unknown({passed_shard({1, 2}), passed_shard({2, 3})}, {"part 2/2 is missing"});
}

TEST(NightGaps, AKilledPartIsNamed) {
  Night killed = passed_shard({2, 2});
  killed.results.pop_back();
  expect_unknown({passed_shard({1, 2}), killed}, {"part 2/2 has not ended"});
}

TEST(NightGaps, ShowInFilesThatDoNotListTheOtherParts) {
  Night part = passed_shard({1, 2});
  part.header.cells_elsewhere.clear();
  expect_unknown({part}, {"part 2/2 is missing"});
  part.header.shard.reset();
  expect_unknown({part},
                 {"a part is missing: the night lists " + std::to_string(part.results.size()) + " runs, and its matrix has at least 12"});
}

TEST(NightGaps, JunitHasAnErrorForEachRunThatWasNotMade) {
  const Night part = passed_shard({1, 2});
  const std::string junit = reports::night_junit(picture_of(merged_night({part})));
  EXPECT_NE(junit.find("tests=\"13\" failures=\"0\" errors=\"" + std::to_string(part.header.cells_elsewhere.size() + 1) + "\""),
            std::string::npos)
      << junit;
  for (const Cell& cell : part.header.cells_elsewhere) {
    EXPECT_NE(junit.find("name=\"a seed " + std::to_string(cell.seed) + "\" time=\"0\"><error type=\"not_run\""), std::string::npos)
        << junit;
  }
}

TEST(NightGaps, APartThatIsMadeAgainHidesNoFailure) {
  Night failed = passed_shard({1, 2});
  failed.results.front().verdict = Verdict::fail;
  EXPECT_EQ(reports::verdict_of(picture_of(merged_night({failed, passed_shard({1, 2}), passed_shard({2, 2})}))), Verdict::fail);
  EXPECT_EQ(reports::verdict_of(picture_of(merged_night({failed}))), Verdict::fail) << "nor does a missing part";
}

TEST(NightGaps, APartOfAnEarlierNightIsRefused) {
  Night other = passed_shard({2, 2});
  other.header.programs["skidpad"] = {"bbbb"};
  EXPECT_EQ(picture_of(merged_night({passed_shard({1, 2}), other})).notes,
            Gaps{"the parts were made with different builds of skidpad: aaaa and bbbb"});
  other.header.started_at = "2026-12-20T01:00:00Z";
  EXPECT_THROW((void)merge({passed_shard({1, 2}), other}), UsageError);
  other.header.programs["skidpad"] = {"aaaa"};
  EXPECT_NO_THROW((void)merge({passed_shard({1, 2}), other})) << "the same programs make the same night";
}

}  // namespace
}  // namespace skidpad::night
