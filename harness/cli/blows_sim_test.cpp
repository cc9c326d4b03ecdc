// Blows: which steps they are aimed at, in which order, and that they are made.

#include "harness/check/testing/story.hpp"
#include "harness/cli/simulated_run_testing.hpp"
#include "harness/explore/blow_guide.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/explore/varier.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

TEST(Blows, AreAimedAtTheFirstOfEachStepAfterTheLastFault) {
  check::testing::Story story;
  const auto tell = [&story](const char* reason) { story.event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"source", "etcd-operator"}, {"reason", reason}}); };
  tell("ClusterCreated");
  story.event(history::event_kind::fault_injected, "loss", {{"fault_kind", "power_off"}});
  for (const char* reason : {"NewMemberAdded", "BackupSucceeded", "MemberPromoted", "NewMemberAdded"}) tell(reason);
  std::vector<std::string> steps;
  for (const explore::TimedStep& step : explore::timed_steps_of(story.record)) steps.push_back(step.trigger + " for " + language::to_text(step.lasts));
  EXPECT_EQ(steps, (std::vector<std::string>{"etcd_operator:new_member_added for 2s", "etcd_operator:member_promoted for 1s"}));
}

TEST(Blows, GoToAnotherSettingBeforeAScenarioThatIsAlike) {
  const scenario::Scenario three = scenario::load_scenario(conformance("managed-etcd-fragmented"));
  scenario::Scenario alike = three, five = three;
  alike.name = "alike";
  five.controllers.settings.at("etcd_operator").set("size", std::uint32_t{5});
  explore::BlowGuide guide(1);
  const auto survey = [](explore::Work work) { return explore::Survey{.steps = {{.trigger = "etcd_operator:new_member_added"}}, .work = work, .seconds = 300}; };
  guide.learn(three, survey(1'000'000));
  guide.learn(alike, survey(3'000'000));
  guide.learn(five, survey(9'000'000));
  std::vector<const scenario::Scenario*> order;
  while (const auto next = guide.next()) {
    if (std::ranges::count(order, next->first) == 0) order.push_back(next->first);
  }
  EXPECT_EQ(order, (std::vector<const scenario::Scenario*>{&three, &five, &alike}));
}

TEST(Blows, AreEachTriedOnceAndASoundHealerBearsTheLossOfItsNewMachine) {
  scenario::Scenario scenario = scenario::load_scenario(conformance("clock-jumps-after-the-order"));
  scenario.mishaps.clear();
  explore::BlowGuide guide(1);
  guide.learn(scenario, explore::try_and_survey({scenario}, {}).survey);
  const explore::Varier varier(scenario, explore::plan_trial(scenario, {}).timer_value);
  std::set<std::string> tried;
  int losses = 0;
  while (const auto next = guide.next()) {
    for (const scenario::Fault& blow : next->second) {
      const explore::Variation variation = varier.with_blow(blow).value();
      ASSERT_TRUE(tried.insert(scenario::write_short_scenario(variation.scenario)).second) << variation.changes.front();
      if (blow.kind->word != "destroy_machine") continue;
      const explore::TrialResult result = explore::try_from_start({variation.scenario}, {});
      EXPECT_EQ(result.verdict, "pass") << variation.changes.front() << ": " << result.reason;
      EXPECT_EQ(result.triggers.contains("node_healer:remediation_failed"), blow.when == "node_healer:machine_created");
      ++losses;
    }
  }
  EXPECT_EQ(losses, 3) << "when it is ordered, just before it joins, and when it has joined";
}

}  // namespace
}  // namespace skidpad::cli
