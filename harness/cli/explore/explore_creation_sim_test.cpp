// What goes wrong before a cluster is whole, where exploration has nothing to fork yet.

#include <unistd.h>

#include <filesystem>
#include <utility>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/other_cluster.hpp"
#include "harness/explore/real/explorer.hpp"

namespace skidpad::cli {
namespace {

runtime::Task<int> program_that_does_nothing(runtime::Runtime&, std::vector<std::string>) {
  runtime::Event never;
  co_await never.wait();
  co_return 0;
}

TEST(ExploredCreation, ThatBreaksAGuaranteeIsAFinding) {
  const scenario::Scenario scenario = scenario::load_scenario(conformance("power-cycle-during-bootstrap"));
  explore::ExperimentOptions options;
  options.programs["skidpad-bootstrap"] = program_that_does_nothing;
  std::optional<explore::Experiment> experiment = explore::Experiment{scenario};
  explore::ExperimentResult result;
  EXPECT_EQ(explore::try_on_warm_cluster(scenario, options, [&] { return std::exchange(experiment, std::nullopt); },
                                         [&](const explore::Experiment&, explore::ExperimentResult ended) { result = std::move(ended); }),
            "");
  EXPECT_TRUE(result.is_finding()) << result.verdict << ": " << result.reason;
  EXPECT_EQ(std::count(result.failed.begin(), result.failed.end(), "bootstrapped"), 1);
}

TEST(LongExploredCreation, ThatNeverEndsLeavesItsScenarioUndecided) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("managed-etcd-disk-lost"))};
  options.experiment.profile = scenario::ProfileName::kubernetes;
  options.scenarios.front().steady_state.within = language::TimeSpan(std::chrono::seconds(30));
  options.experiment.programs["etcd-operator"] = program_that_does_nothing;
  options.time = std::chrono::hours(1);
  options.folder = std::filesystem::temp_directory_path() / ("explore-undecided-" + std::to_string(::getpid()));
  const explore::Exploration all = explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {});
  ASSERT_EQ(all.undecided.size(), 1);
  EXPECT_TRUE(all.undecided.front().starts_with("managed-etcd-disk-lost as it is written: run ended as error")) << all.undecided.front();
  ASSERT_FALSE(all.not_tried.empty());
  EXPECT_NE(all.not_tried.front().find("never became healthy: run ended as error"), std::string::npos) << all.not_tried.front();
  std::filesystem::remove_all(options.folder);
}

TEST(ExploredCreation, IsHitAtOtherMoments) {
  const scenario::Scenario scenario = scenario::load_scenario(conformance("power-cycle-during-pivot"));
  runtime::Random random(1);
  std::set<runtime::Duration> moments;
  for (int draw = 0; draw < 20; ++draw) {
    const scenario::Fault fault = explore::draw_other_cluster(scenario, true, random).scenario.faults.front();
    EXPECT_EQ(fault.during, scenario.faults.front().during);
    if (fault.at) moments.insert(fault.at->fixed);
  }
  EXPECT_GE(moments.size(), 8);
}

}  // namespace
}  // namespace skidpad::cli
