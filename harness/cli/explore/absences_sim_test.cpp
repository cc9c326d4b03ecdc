// A day of absences: the same node is away at steps from the first to the last, and a sound controller comes through.

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/moments.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/varier.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using scenario::Scenario;

std::optional<explore::Variation> with_absences(const Scenario& scenario, std::vector<std::string> steps) {
  runtime::Random random(1);
  return explore::Varier(scenario, explore::plan_experiment(scenario, {}).timer_value)
      .on(explore::FaultProfile::absences, random, std::move(steps));
}

TEST(Absences, NeedStepsToComeAt) { EXPECT_FALSE(with_absences(scenario::load_scenario(conformance("node-loss")), {})); }

TEST(Absences, ComeAtStepsFromTheFirstToTheLast) {
  std::vector<std::string> steps;
  for (const char* step : {"upgrade_started", "api_server_replaced", "node_drained", "etcd_member_replaced"}) {
    steps.insert(steps.end(), 3, std::string("version_operator:") + step);
  }
  const Scenario scenario = with_absences(scenario::load_scenario(conformance("upgrade-with-etcd")), steps).value().scenario;
  ASSERT_EQ(scenario.faults.size(), 5);
  for (std::size_t index = 1; index < 5; ++index) EXPECT_EQ(scenario.faults[index].when, steps[3 * index - 1]);
  EXPECT_TRUE(scenario::parse_scenario(scenario::write_short_scenario(scenario), scenario.name + ".yaml") == scenario);
}

TEST(Absences, HitOneNodeWhileTheControllerIsAtWork) {
  Scenario scenario = scenario::load_scenario(conformance("managed-etcd-disk-lost"));
  scenario.profile = scenario::ProfileName::sparse;
  const std::vector<std::string> steps = explore::last_steps_of(history::decode_run(run(scenario, 1).texts, "as written"));
  EXPECT_LT(std::ranges::find(steps, "etcd_operator:member_removed"), std::ranges::find(steps, "etcd_operator:member_promoted"));
  const history::RunRecord record = history::decode_run(run(with_absences(scenario, steps).value().scenario, 1).texts, "absences");
  const check::Judgement judgement = check::judge(record);
  EXPECT_NE(judgement.verdict, check::Verdict::fail) << reasons(judgement);
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  ASSERT_GT(faults.size(), scenario.faults.size() + 1);
  const history::FaultInterval& first = faults[scenario.faults.size()];
  EXPECT_TRUE(first.trigger.has_value());
  EXPECT_EQ(faults.back().targets, first.targets);
}

}  // namespace
}  // namespace skidpad::cli
