#include "harness/night/schedule.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/random.hpp"

namespace skidpad::night {
namespace {

using check::Verdict;

Cell cell_on(const std::string& driver, std::uint64_t seed, const std::string& scenario = "node-loss") {
  return {scenario, driver, "v1.32.13", "standalone", "fast", seed};
}

RunResult end_of_run(const Cell& cell, unsigned attempt, Verdict verdict, bool was_judged = true) {
  RunResult result;
  result.cell = cell;
  result.attempt = attempt;
  result.verdict = verdict;
  if (was_judged) result.run_seconds = 100;
  return result;
}

/// Runs everything as `show` says, and returns what was run.
template <class Show>
std::vector<RunResult> run_all(Schedule& schedule, const Show& show) {
  std::vector<RunResult> results;
  for (const bool simulated : {true, false}) {
    while (const auto next = schedule.begin_next(simulated)) {
      results.push_back(end_of_run(schedule.cell(next->cell), next->attempt, show(schedule.cell(next->cell), next->attempt)));
      schedule.add(results.back());
    }
  }
  return results;
}

TEST(Schedule, TriesAgainUntilARunPassesOrRetriesAreUsedUp) {
  const std::vector<Cell> cells = {cell_on("process", 1), cell_on("process", 2, "kubelet-crash")};
  Schedule schedule(cells, {.retries = 2});
  const auto results =
      run_all(schedule, [](const Cell& cell, unsigned attempt) { return cell.seed == 1 && attempt == 2 ? Verdict::pass : Verdict::fail; });
  ASSERT_EQ(results.size(), 5u) << "two attempts of the first cell, three of the second";
  EXPECT_EQ(results[1].attempt, 2u);
  EXPECT_EQ(results[1].verdict, Verdict::pass);
  EXPECT_EQ(results[4].attempt, 3u);
  EXPECT_EQ(schedule.done_count(), 2u);
}

TEST(Schedule, RepeatsNoVerdictOfTheSimulator) {
  Schedule schedule({cell_on("sim", 1)}, {.retries = 2});
  EXPECT_EQ(run_all(schedule, [](const Cell&, unsigned) { return Verdict::fail; }).size(), 1u) << "the same seed gives the same run";
  Schedule crashed({cell_on("sim", 1)}, {.retries = 2});
  ASSERT_TRUE(crashed.begin_next(true));
  crashed.add(end_of_run(cell_on("sim", 1), 1, Verdict::unknown, false));
  EXPECT_TRUE(crashed.begin_next(true)) << "a run that left no verdict says nothing, and is made again";
}

TEST(Schedule, SparesOtherSeedsOnceOneHasFailed) {
  std::vector<Cell> cells;
  for (std::uint64_t seed = 1; seed <= 5; ++seed) cells.push_back(cell_on("sim", seed));
  cells.push_back(cell_on("sim", 1, "kubelet-crash"));
  const auto second_fails = [](const Cell& cell, unsigned) { return cell.seed == 2 ? Verdict::fail : Verdict::pass; };
  Schedule schedule(cells, {});
  EXPECT_EQ(run_all(schedule, second_fails).size(), 3u) << "seeds 1 and 2, and the other scenario";
  EXPECT_EQ(schedule.spared_count(), 3u);
  EXPECT_EQ(schedule.done_count(), 6u);
  Schedule thorough(cells, {.stop_early = false});
  EXPECT_EQ(run_all(thorough, second_fails).size(), 6u);
}

TEST(Schedule, GoesOnFromAnyPointWhereItWasCutOff) {
  std::vector<Cell> cells;
  for (std::uint64_t seed = 1; seed <= 6; ++seed) {
    for (const char* scenario : {"node-loss", "kubelet-crash", "mass-loss"}) {
      cells.push_back(cell_on(seed % 2 ? "sim" : "process", seed, scenario));
    }
  }
  runtime::Random random(7);
  std::map<std::pair<Cell, unsigned>, Verdict> fate;
  const auto show = [&](const Cell& cell, unsigned attempt) {
    constexpr Verdict all[] = {Verdict::pass, Verdict::pass, Verdict::fail, Verdict::unknown};
    return fate.try_emplace({cell, attempt}, all[random.below(4)]).first->second;
  };
  Schedule whole(cells, {.retries = 1});
  const std::vector<RunResult> all = run_all(whole, show);
  for (std::size_t cut = 0; cut <= all.size(); ++cut) {
    Schedule resumed(cells, {.retries = 1});
    std::vector<RunResult> results(all.begin(), all.begin() + static_cast<std::ptrdiff_t>(cut));
    for (const RunResult& result : results) resumed.add(result);
    const std::vector<RunResult> rest = run_all(resumed, show);
    results.insert(results.end(), rest.begin(), rest.end());
    EXPECT_TRUE(results == all) << "cut after " << cut;
  }
}

}  // namespace
}  // namespace skidpad::night
