#include "harness/night/merge.hpp"

#include <gtest/gtest.h>

#include <algorithm>

#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

using check::Verdict;

Cell merged_cell(std::uint64_t seed) { return {"node-loss", "process", "v1.32.13", "standalone", "fast", seed}; }

RunResult merged_result(std::uint64_t seed, unsigned attempt, Verdict verdict, int minute) {
  RunResult result;
  result.cell = merged_cell(seed);
  result.attempt = attempt;
  result.verdict = verdict;
  result.run_seconds = 100;
  result.started_at = "2026-12-21T01:" + std::to_string(10 + minute) + ":00Z";
  result.directory = "runs/" + folder_name(result.cell, attempt);
  return result;
}

Night part_of(std::string directory, std::vector<RunResult> results) {
  Night night;
  night.directory = std::move(directory);
  night.header.started_at = "2026-12-21T01:00:00Z";
  night.header.skidpad_version = "0.1.0";
  night.header.matrix = {{"seeds", {1, 2}}};
  night.header.cells = {merged_cell(1), merged_cell(2)};
  night.results = std::move(results);
  return night;
}

std::vector<RunResult> results_in(const MergedNight& merged) {
  std::vector<RunResult> results;
  for (const MergedRun& run : merged.runs) results.push_back(run.result);
  return results;
}

TEST(Merge, TheSameAgainChangesNothing) {
  const std::vector<Night> parts = {part_of("one", {merged_result(1, 1, Verdict::fail, 1), merged_result(1, 2, Verdict::pass, 2)}),
                                    part_of("two", {merged_result(2, 1, Verdict::pass, 1)})};
  const std::vector<RunResult> once = results_in(merge(parts));
  ASSERT_EQ(once.size(), 3u);
  EXPECT_TRUE(results_in(merge({parts[1], parts[0], parts[1]})) == once) << "neither order nor repetition count";
  EXPECT_TRUE(results_in(merge({part_of("all", once), parts[0]})) == once) << "nor what was merged before";
}

TEST(Merge, ACellThatTwoPartsRanIsOneAndKeepsEveryFailure) {
  const Night one = part_of("one", {merged_result(1, 1, Verdict::pass, 1)}), two = part_of("two", {merged_result(1, 1, Verdict::pass, 5)}),
              three = part_of("three", {merged_result(1, 1, Verdict::fail, 3)});
  EXPECT_EQ(merge({one, two}).runs.size(), 1u);
  const std::vector<RunResult> all = results_in(merge({two, three, one}));
  ASSERT_EQ(all.size(), 2u);
  EXPECT_EQ(all[0].verdict, Verdict::pass);
  EXPECT_EQ(all[1].verdict, Verdict::fail) << "a failure that somebody saw";
  EXPECT_EQ(all[1].attempt, 2u);
  EXPECT_NE(all[0].directory, all[1].directory);
}

TEST(Merge, RefusesPartsOfOtherNights) {
  const Night one = part_of("one", {});
  Night other = part_of("other", {});
  other.header.matrix["seeds"] = {1, 2, 3};
  try {
    (void)merge({one, other});
    ADD_FAILURE() << "merged";
  } catch (const UsageError& error) {
    EXPECT_STREQ(error.what(), "other/night.json:1: matrix.seeds: differs from that of one/night.json; expected parts of one night");
  }
}

}  // namespace
}  // namespace skidpad::night
