// Trouble that lasts all through a repair: that it comes to every round, really hits, and ends with the recovery.

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/varier.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using explore::FaultProfile;
using scenario::Scenario;

std::optional<explore::Variation> variation_of(Scenario scenario, FaultProfile fault_profile) {
  scenario.profile = scenario::ProfileName::sparse;
  runtime::Random random(1);
  return explore::Varier(scenario, explore::plan_experiment(scenario, {}).timer_value).on(fault_profile, random);
}

std::optional<explore::Variation> variation_of(const char* name, FaultProfile fault_profile) {
  return variation_of(scenario::load_scenario(conformance(name)), fault_profile);
}

TEST(FaultProfiles, ComeFirstInEveryRoundAndCanBeWrittenDown) {
  for (const FaultProfile fault_profile : {FaultProfile::second_tries, FaultProfile::crashes, FaultProfile::bad}) {
    const Scenario scenario = variation_of("troubles-forgotten", fault_profile).value().scenario;
    const std::vector<std::size_t> begins = explore::begins_of_waves(scenario.faults);
    ASSERT_GT(begins.size(), 1);
    for (const std::size_t begin : begins) EXPECT_EQ(scenario.faults[begin].until_recovered, true);
    EXPECT_TRUE(scenario::parse_scenario(scenario::write_short_scenario(scenario), scenario.name + ".yaml") == scenario);
  }
}

TEST(FaultProfiles, SpareAnOperatorThatHasToBeDoneBeforeTheNextLoss) {
  EXPECT_FALSE(variation_of("managed-etcd-recovery-approved", FaultProfile::crashes));
  EXPECT_TRUE(variation_of("managed-etcd-survivor-lost", FaultProfile::crashes));
}

TEST(FaultProfiles, KeysThatContradictEachOtherAreRefused) {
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

TEST(FaultProfiles, OfCrashesEndWhenTheLastStepIsTaken) {
  const Scenario scenario = variation_of("node-loss", FaultProfile::crashes).value().scenario;
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "crashes");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  const history::FaultInterval fault_profile = history::fault_intervals(record.events).front();
  EXPECT_LT(fault_profile.healed.value() - fault_profile.injected, scenario.faults.front().duration.value().fixed);
  std::size_t leaders = 0;
  runtime::Duration finished = runtime::Duration::max();
  for (const history::Event& event : record.events) {
    leaders += event.kind == history::event_kind::object && event.subject == "Lease/kube-system/node-healer" ? 1 : 0;
    if (event.kind == history::event_kind::remediation && runtime::text_at(event.fields, {"state"}) == "finished") finished = event.time;
  }
  EXPECT_GE(leaders, 4);
  EXPECT_LT(finished, fault_profile.healed.value());
}

/// Whether the cluster recovered while the day lasted, so that each step met it.
bool is_repaired_on(FaultProfile fault_profile, Scenario scenario, runtime::Duration within) {
  scenario = variation_of(std::move(scenario), fault_profile).value().scenario;
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "day");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  const history::FaultInterval trouble = history::fault_intervals(record.events).front();
  return trouble.healed.value() - trouble.injected < within;
}

TEST(FaultProfiles, OfCrashesAreNotSpentWaitingForKubelets) {
  const Scenario scenario = scenario::load_scenario(conformance("managed-etcd-survivor-away"));
  EXPECT_FALSE(is_repaired_on(FaultProfile::crashes, scenario, std::chrono::minutes(2)));
  EXPECT_TRUE(
      is_repaired_on(FaultProfile::crashes, explore::prepared_for(std::array{FaultProfile::crashes}, scenario), std::chrono::minutes(2)));
  EXPECT_TRUE(explore::prepared_for(std::array{FaultProfile::bad}, scenario) == scenario);
}

TEST(FaultProfiles, AHealerThatGetsOnDoesNotWaitEverLonger) {
  Scenario scenario = scenario::load_scenario(conformance("healer-calls-time-out"));
  scenario.profile = scenario::ProfileName::sparse;
  scenario.faults.front().settings.set("how", std::string("answer_lost"));
  scenario.faults.back().kind = scenario::fault_kind("destroy_machine");
  scenario.faults.back().settings = {};
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "day");
  const history::FaultInterval fault_profile = history::fault_intervals(record.events).front();
  EXPECT_GE(explore::count_of(explore::calls_hit_in(record)), 7);
  EXPECT_LT(fault_profile.healed.value() - fault_profile.injected, std::chrono::seconds(55));
}

// Its second fault waits for the event about the new member, and the operator is killed when it makes that member's pod.
TEST(FaultProfiles, TheEtcdOperatorTellsOfAMemberWhoseAdditionWasCutShort) {
  const Scenario scenario = scenario::load_scenario(conformance("managed-etcd-loss-beside-learner"));
  EXPECT_TRUE(
      is_repaired_on(FaultProfile::crashes, explore::prepared_for(std::array{FaultProfile::crashes}, scenario), std::chrono::minutes(3)));
}

TEST(FaultProfiles, DuringCreationAreForTheBootstrapperAlone) {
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
