// Blows: which steps they are aimed at, in which order, and that they are made.

#include "harness/check/testing/story.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/step_fault_guide.hpp"
#include "harness/explore/real/forked_calls.hpp"
#include "harness/explore/real/experiment_process.hpp"
#include "harness/explore/varier.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

TEST(StepFaults, AreAimedAtTheFirstOfEachStepAfterTheLastFault) {
  check::testing::Story story;
  const auto tell = [&story](const char* reason) {
    story.event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"source", "etcd-operator"}, {"reason", reason}});
  };
  tell("ClusterCreated");
  story.event(history::event_kind::fault_injected, "loss", {{"fault_kind", "power_off"}});
  for (const char* reason : {"NewMemberAdded", "BackupSucceeded", "MemberPromoted", "NewMemberAdded"}) tell(reason);
  std::vector<std::string> steps;
  for (const explore::TimedStep& step : explore::timed_steps_of(story.record)) {
    steps.push_back(step.trigger + " for " + language::to_text(step.lasts));
  }
  EXPECT_EQ(steps, (std::vector<std::string>{"etcd_operator:new_member_added for 2s", "etcd_operator:member_promoted for 1s"}));
}

TEST(StepFaults, GoToAnotherSettingBeforeAScenarioThatIsAlike) {
  const scenario::Scenario three = scenario::load_scenario(conformance("managed-etcd-fragmented"));
  scenario::Scenario alike = three, five = three;
  alike.name = "alike";
  five.controllers.settings.at("etcd_operator").set("size", std::uint32_t{5});
  explore::StepFaultGuide guide(1);
  const auto survey = [](explore::Work work) {
    return explore::Survey{.steps = {{.trigger = "etcd_operator:new_member_added"}}, .work = work, .seconds = 300};
  };
  guide.learn(three, survey(1'000'000));
  guide.learn(alike, survey(3'000'000));
  guide.learn(five, survey(9'000'000));
  std::vector<const scenario::Scenario*> order;
  while (const auto next = guide.next()) {
    if (std::ranges::count(order, next->first) == 0) order.push_back(next->first);
  }
  EXPECT_EQ(order, (std::vector<const scenario::Scenario*>{&three, &five, &alike}));
}

TEST(StepFaults, AreEachTriedOnceAndASoundHealerBearsTheLossOfItsNewMachine) {
  scenario::Scenario scenario = scenario::load_scenario(conformance("clock-jumps-after-the-order"));
  scenario.mishaps.clear();
  explore::StepFaultGuide guide(1);
  guide.learn(scenario, explore::try_and_survey({scenario}, {}).survey);
  const explore::Varier varier(scenario, explore::plan_experiment(scenario, {}).timer_value);
  std::set<std::string> tried;
  int losses = 0;
  while (const auto next = guide.next()) {
    for (const scenario::Fault& step_fault : next->second) {
      const explore::Variation variation = varier.with_step_fault(step_fault).value();
      ASSERT_TRUE(tried.insert(scenario::write_short_scenario(variation.scenario)).second) << variation.changes.front();
      if (step_fault.kind->word != "destroy_machine") continue;
      const explore::ExperimentResult result = explore::try_from_start({variation.scenario}, {});
      EXPECT_EQ(result.verdict, "pass") << variation.changes.front() << ": " << result.reason;
      EXPECT_EQ(result.triggers.contains("node_healer:remediation_failed"), step_fault.when == "node_healer:machine_created");
      ++losses;
    }
  }
  EXPECT_EQ(losses, 3) << "when it is ordered, just before it joins, and when it has joined";
}

/// The step faults of the scenario's first turn, the one with the latest step last.
std::vector<scenario::Scenario> blown_variations(const scenario::Scenario& scenario, const explore::Varier& varier) {
  explore::StepFaultGuide guide(1);
  guide.learn(scenario, explore::try_and_survey({scenario}, {}).survey);
  std::vector<scenario::Scenario> all;
  while (const auto next = all.size() < runtime::run_count(4U, 10U) ? guide.next() : std::nullopt) {
    for (const scenario::Fault& step_fault : next->second) all.push_back(varier.with_step_fault(step_fault).value().scenario);
  }
  std::ranges::stable_sort(all, {}, [](const scenario::Scenario& blown) { return blown.faults.back().latest.value().fixed; });
  return all;
}

/// @return  how many went off
std::size_t expect_branches_as_from_the_start(const scenario::Scenario& base, std::vector<scenario::Scenario> blown) {
  explore::Experiment experiment{.scenario = blown.back(), .shared = base.faults.size()};
  blown.pop_back();
  experiment.branches = std::move(blown);
  std::optional<explore::ExperimentResult> result;
  const auto next = [&] { return result ? std::nullopt : std::optional(experiment); };
  EXPECT_EQ(explore::try_on_warm_cluster(base, {}, next,
                                         [&](const explore::Experiment&, explore::ExperimentResult ended) { result = std::move(ended); }),
            "");
  EXPECT_EQ(result.value().digest, explore::try_from_start({experiment.scenario}, {}).digest);
  for (const explore::ExperimentResult& branch : result.value().branches) {
    const scenario::Scenario& scenario = experiment.branches.at(branch.place);
    EXPECT_EQ(branch.digest, explore::try_from_start({scenario}, {}).digest) << scenario::write_short_scenario(scenario);
  }
  return result.value().branches.size();
}

TEST(StepFaults, GoOffAtTheirStepsAsIfTheyHadComeThereAlone) {
  const std::vector<const char*> names = {"managed-etcd-restore-from-slow-store", "node-deleted", "checkpoint-parent-back-and-dead",
                                          "upgrade-locks-kubelets-out"};
  for (const char* name : std::span(names).first(runtime::run_count(1U, 4U))) {
    const scenario::Scenario scenario = scenario::load_scenario(conformance(name));
    const explore::Varier varier(scenario, explore::plan_experiment(scenario, {}).timer_value);
    const std::vector<scenario::Scenario> blown = blown_variations(scenario, varier);
    ASSERT_GT(blown.size(), 1) << name;
    EXPECT_EQ(expect_branches_as_from_the_start(varier.base().scenario, blown), blown.size() - 1) << name;
  }
}

TEST(StepFaults, DoNotGoOffAtAStepThatTheyWouldNotHaveWaitedFor) {
  const scenario::Scenario scenario = scenario::load_scenario(conformance("managed-etcd-restore-from-slow-store"));
  const explore::Varier varier(scenario, explore::plan_experiment(scenario, {}).timer_value);
  std::vector<scenario::Scenario> blown(3, blown_variations(scenario, varier).back());
  blown[0].faults.back().latest = language::parse_time_span("1ms").value;
  blown[1].deadline = language::parse_time_span("1ms").value.value();
  EXPECT_EQ(expect_branches_as_from_the_start(varier.base().scenario, blown), 0);
}

TEST(StepFaults, CountThoughTheExperimentThatTheyWentOffFromCrashes) {
  const explore::ExperimentResult result = explore::in_own_process({}, {}, [](explore::Here& here) {
    explore::tell_branch(here, {.verdict = "fail", .reason = "two\nlines", .place = 3});
    std::abort();
  });
  EXPECT_EQ(result.verdict, "crashed");
  ASSERT_EQ(result.branches.size(), 1);
  EXPECT_EQ(result.branches.front().reason, "two\nlines");
  EXPECT_EQ(result.branches.front().place, 3);
}

}  // namespace
}  // namespace skidpad::cli
