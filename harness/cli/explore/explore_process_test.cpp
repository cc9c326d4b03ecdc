// Exploration with real processes: each variation gets a cluster of its own, and what fails can be repeated from what is kept.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/explore/explore_command.hpp"

namespace skidpad::cli::testing {
namespace {

TEST(ExploreProcesses, MakesAClusterForEachVariationAndTakesItAway) {
  if (::geteuid() != 0) GTEST_SKIP() << "not root: no machines of their own";
  const Scratch scratch;
  const Outcome explored = run_skidpad(scratch, {"explore", SKIDPAD_SOURCE_DIR "/scenarios/conformance/kubelet-crash.yaml",
                                                 "--driver=process", "--runs=1", "--quiet", "--out=" + scratch.path("found")});
  EXPECT_NE(explored.out.find("1 run"), std::string::npos) << explored.out << explored.error;
  EXPECT_EQ(explored.out.find("not_applicable"), std::string::npos) << explored.out;
  if (explored.code == 0) EXPECT_EQ(std::distance(fs::directory_iterator(scratch.path("found")), {}), 1) << "more than runs.jsonl";
}

TEST(Explore, EndsWithTheFirstFindingIfAskedTo) {
  const Scratch scratch;
  const Outcome found = run_skidpad(
      scratch, {"explore", "pods-outlive-restore", "--for=1h", "--until-found", "--jobs=1", "--quiet", "--out=" + scratch.path("found")});
  EXPECT_EQ(found.code, 1) << found.error;
  EXPECT_NE(found.out.find("FOUND  no_unknown_pod_runs\n  in       pods-outlive-restore, unchanged\n"), std::string::npos) << found.out;
}

TEST(Explore, HasTimeForAllRunsThatAreAskedFor) {
  EXPECT_EQ(time_for({}), std::chrono::minutes(10));
  EXPECT_GT(time_for({.runs = 10'000}), std::chrono::days(30));
  EXPECT_EQ(time_for({.time = "5m", .runs = 10'000}), std::chrono::minutes(5));
}

TEST(Explore, SaysAtOnceThatAScenarioIsNotForTheSimulator) {
  const Scratch scratch;
  const Outcome none = run_skidpad(scratch, {"explore", "quorum-restored", "--for=1h", "--quiet", "--out=" + scratch.path("found")});
  EXPECT_EQ(none.code, 2) << none.out;
  EXPECT_NE(none.out.find("not tried: quorum-restored: the scenario is not meant for driver sim"), std::string::npos) << none.out;
}

TEST(ExploreProcesses, RefusesRealBinariesInTheSimulator) {
  const Scratch scratch;
  const Outcome refused = run_skidpad(scratch, {"explore", "--assets=/opt/k8s", "--out=" + scratch.path("found")});
  EXPECT_EQ(refused.code, 64);
  EXPECT_NE(refused.error.find("need --driver=process"), std::string::npos) << refused.error;
  EXPECT_FALSE(fs::exists(scratch.path("found")));
}

}  // namespace
}  // namespace skidpad::cli::testing
