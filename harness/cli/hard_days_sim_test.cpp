// Trouble that lasts all through a repair: that it comes to every round, really hits, and ends with the recovery.

#include "harness/cli/simulated_run_testing.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/varier.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using explore::Day;
using scenario::Scenario;

std::optional<explore::Variation> variation_of(Scenario scenario, Day day) {
  scenario.profile = scenario::ProfileName::sparse;
  runtime::Random random(1);
  return explore::Varier(scenario, explore::plan_trial(scenario, {}).timer_value).on(day, random);
}

std::optional<explore::Variation> variation_of(const char* name, Day day) {
  return variation_of(scenario::load_scenario(conformance(name)), day);
}

TEST(HardDays, ComeFirstInEveryRoundAndCanBeWrittenDown) {
  for (const Day day : {Day::second_tries, Day::crashes, Day::bad}) {
    const Scenario scenario = variation_of("troubles-forgotten", day).value().scenario;
    const std::vector<std::size_t> begins = explore::begins_of_rounds(scenario.faults);
    ASSERT_GT(begins.size(), 1);
    for (const std::size_t begin : begins) EXPECT_EQ(scenario.faults[begin].until_recovered, true);
    EXPECT_TRUE(scenario::parse_scenario(scenario::write_short_scenario(scenario), scenario.name + ".yaml") == scenario);
  }
}

TEST(HardDays, SpareAnOperatorThatHasToBeDoneBeforeTheNextLoss) {
  EXPECT_FALSE(variation_of("managed-etcd-recovery-approved", Day::crashes));
  EXPECT_TRUE(variation_of("managed-etcd-survivor-lost", Day::crashes));
}

TEST(HardDays, KeysThatContradictEachOtherAreRefused) {
  const Scenario sound = scenario::load_scenario(conformance("healer-second-tries"));
  const auto refusal = [&sound](const std::function<void(std::vector<scenario::Fault>&)>& spoil) -> std::string {
    Scenario scenario = sound;
    spoil(scenario.faults);
    try {
      (void)scenario::parse_scenario(scenario::write_scenario(scenario), scenario.name + ".yaml");
    } catch (const std::exception& error) {
      return error.what();
    }
    return "";
  };
  EXPECT_NE(refusal([](auto& faults) {
    faults[2].settings.set("chance", runtime::Ratio{1, 2});
  }).find("faults[2].chance: contradicts `each_once`"),
            std::string::npos);
  EXPECT_NE(refusal([](auto& faults) {
    faults[0].settings.set("how", std::string("events_stop"));
  }).find("faults[0].each_once: events_stop affects all"),
            std::string::npos);
  const auto reads_without_each_once = [](auto& faults) {
    faults[0].settings.set("each_once", false);
    faults[0].settings.set("reads_again", true);
  };
  EXPECT_NE(refusal(reads_without_each_once).find("faults[0].reads_again: only applies"), std::string::npos);
  const auto reads_with_conflicts = [](auto& faults) {
    faults[0].settings.set("how", std::string("conflict"));
    faults[0].settings.set("reads_again", true);
  };
  EXPECT_NE(refusal(reads_with_conflicts).find("faults[0].reads_again: conflict affects no reads"), std::string::npos);
  EXPECT_NE(refusal([](auto& faults) { faults[1].until_recovered = true; }).find("faults[1].until_recovered"), std::string::npos);
}

TEST(HardDays, OfCrashesEndWhenTheLastStepIsTaken) {
  const Scenario scenario = variation_of("node-loss", Day::crashes).value().scenario;
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "crashes");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  const history::FaultInterval day = history::fault_intervals(record.events).front();
  EXPECT_LT(day.healed.value() - day.injected, scenario.faults.front().duration.value().fixed);
  std::size_t leaders = 0;
  runtime::Duration finished = runtime::Duration::max();
  for (const history::Event& event : record.events) {
    leaders += event.kind == history::event_kind::object && event.subject == "Lease/kube-system/node-healer" ? 1 : 0;
    if (event.kind == history::event_kind::remediation && runtime::text_at(event.fields, {"state"}) == "finished") finished = event.time;
  }
  EXPECT_GE(leaders, 4);
  EXPECT_LT(finished, day.healed.value());
}

/// Whether the cluster recovered while the day lasted, so that each step met it.
bool is_repaired_on(Day day, Scenario scenario, runtime::Duration within) {
  scenario = variation_of(std::move(scenario), day).value().scenario;
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "day");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  const history::FaultInterval trouble = history::fault_intervals(record.events).front();
  return trouble.healed.value() - trouble.injected < within;
}

TEST(HardDays, OfCrashesAreNotSpentWaitingForKubelets) {
  const Scenario scenario = scenario::load_scenario(conformance("managed-etcd-survivor-away"));
  EXPECT_FALSE(is_repaired_on(Day::crashes, scenario, std::chrono::minutes(2)));
  EXPECT_TRUE(is_repaired_on(Day::crashes, explore::prepared_for(std::array{Day::crashes}, scenario), std::chrono::minutes(2)));
  EXPECT_TRUE(explore::prepared_for(std::array{Day::bad}, scenario) == scenario);
}

TEST(HardDays, AHealerThatGetsOnDoesNotWaitEverLonger) {
  Scenario scenario = scenario::load_scenario(conformance("healer-calls-time-out"));
  scenario.profile = scenario::ProfileName::sparse;
  scenario.faults.front().settings.set("how", std::string("answer_lost"));
  scenario.faults.back().kind = scenario::fault_kind("destroy_machine");
  scenario.faults.back().settings = {};
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "day");
  const history::FaultInterval day = history::fault_intervals(record.events).front();
  EXPECT_GE(explore::count_of(explore::calls_hit_in(record)), 7);
  EXPECT_LT(day.healed.value() - day.injected, std::chrono::seconds(55));
}

// Its second fault waits for the event about the new member, and the operator is killed when it makes that member's pod.
TEST(HardDays, TheEtcdOperatorTellsOfAMemberWhoseAdditionWasCutShort) {
  const Scenario scenario = scenario::load_scenario(conformance("managed-etcd-loss-beside-learner"));
  EXPECT_TRUE(is_repaired_on(Day::crashes, explore::prepared_for(std::array{Day::crashes}, scenario), std::chrono::minutes(3)));
}

TEST(HardDays, DuringCreationAreForTheBootstrapperAlone) {
  Scenario scenario = scenario::load_scenario(conformance("bootstrapper-killed-at-each-write"));
  EXPECT_GE(explore::count_of(explore::calls_hit_in(history::decode_run(run(scenario, 1).texts, "day"))), 4);
  scenario.faults.front().process = "checkpointer";
  EXPECT_EQ(find_contradiction(scenario).value().path, "faults[0].during");
  scenario.faults.front().process = "skidpad_bootstrap";
  scenario.faults.front().target = language::parse_target("one_control_plane").value.value();
  EXPECT_EQ(find_contradiction(scenario).value().path, "faults[0].target");
  scenario.faults.front().during.reset();
  EXPECT_EQ(find_contradiction(scenario).value().path, "faults[0].process");
}

}  // namespace
}  // namespace skidpad::cli
