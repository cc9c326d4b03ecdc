#include <gmock/gmock.h>

#include "harness/history/object_states.hpp"
#include "harness/operators/disturbances/kinds.hpp"
#include "harness/operators/trials/ledger_summary.hpp"
#include "harness/operators/trials/trial_queue.hpp"

namespace skidpad::operators::trial_planning_test {

using How = scenario::DisturbanceKind;
using testing::Contains;
using testing::ElementsAre;
using testing::HasSubstr;
using testing::Not;

/// Writes the record of an undisturbed run.
struct Story {
  history::RunRecord record;
  std::int64_t steps = 0;

  template <class Event>
  Story& add(Event event) {
    record.events.push_back(
        {.kind = std::string(Event::kind), .subject = "operator", .fields = history::EventFields::write(std::move(event))});
    return *this;
  }
  Story& step() { return add(history::StepBegan{.step = ++steps}); }
  Story& life(const char* change, const char* resource) {
    return add(history::ObjectLife{.change = change, .resource = resource, .namespace_name = "shop", .name = "db"});
  }
  Story& call(const std::string& verb, const char* resource, std::vector<std::string> fields = {}) {
    return add(history::ControllerCall{.verb = verb,
                                       .resource = resource,
                                       .namespace_name = "shop",
                                       .name = "db",
                                       .status = verb == "create" ? 201 : 200,
                                       .changed = verb != "update" || !fields.empty(),
                                       .changed_fields = fields});
  }
};

std::vector<PlannedTrial> trials_of(const std::vector<history::RunRecord>& records) {
  return list_trials(find_call_points(records, [](std::string_view, std::string_view name) { return std::string(name); }));
}

std::vector<std::string> needed(const std::vector<PlannedTrial>& trials, How how) {
  std::vector<std::string> names;
  for (const PlannedTrial& trial : trials) {
    if (!trial.is_extra && trial.disturb.front().how == how) names.push_back(trial.name());
  }
  return names;
}

history::RunRecord created_twice() {
  Story story;
  story.call("watch", "databases").call("watch", "services");
  story.step().life("created", "databases").call("create", "services").life("created", "services");
  story.step().life("marked", "databases").call("delete", "services").life("removed", "services");
  story.step().life("created", "databases").call("create", "services").life("created", "services");
  return story.record;
}

TEST(TrialList, KillsOnceAfterEachDifferentWriteAndAfterDeletesFirst) {
  const auto trials = trials_of({created_twice(), created_twice()});
  EXPECT_THAT(needed(trials, disturbances::killed),
              ElementsAre(HasSubstr("`delete services shop/db` in step 2"), HasSubstr("`create services shop/db` in step 1")));
  EXPECT_EQ(needed(trials, disturbances::fails).size(), 2U);
  EXPECT_EQ(needed(trials, disturbances::unanswered).size(), 2U);
  EXPECT_TRUE(needed(trials, disturbances::frozen).empty()) << "it has no Lease to lose";
  EXPECT_TRUE(std::ranges::is_sorted(trials, {}, &PlannedTrial::is_extra));
}

TEST(TrialList, NeedsTheSameWriteAgainWhenAStepAsksForLess) {
  Story story;
  for (const int size : {1, 3, 5, 2, 1}) {
    story.step();
    if (story.steps > 1) story.call("update", "statefulsets", {"spec.replicas"});
    story.add(history::Rested{
        .step = story.steps,
        .objects = {
            {.resource = "databases", .name = "db", .text = Json{{"metadata", Json::object()}, {"spec", {{"size", size}}}}.dump()}}});
  }
  EXPECT_THAT(needed(trials_of({story.record}), disturbances::fails), ElementsAre(HasSubstr("in step 2"), HasSubstr("in step 4")));
}

TEST(TrialList, NeedsTheSameWriteAgainBeforeOtherWork) {
  Story story;
  story.step()
      .call("update", "databases", {"status.seen"})
      .add(history::ControllerCall{
          .verb = "patch", .resource = "services", .namespace_name = "shop", .name = "db", .status = 201, .changed = true});
  for (const char* const field : {"spec.ports", "spec.ports", "spec.selector"}) {
    story.step().call("update", "databases", {"status.seen"}).call("patch", "services", {field});
  }
  std::vector<std::string> kills = needed(trials_of({story.record}), disturbances::killed);
  std::erase_if(kills, [](const std::string& name) { return name.find("status.seen") == std::string::npos; });
  EXPECT_THAT(kills, ElementsAre(HasSubstr("in step 1"), HasSubstr("in step 2"), HasSubstr("in step 4")));
}

TEST(TrialList, ShowsTheViewOfADeleteAgainWhenTheObjectIsBack) {
  const std::vector<scenario::Disturbance> wanted{{.how = disturbances::old_view,
                                                   .process = "operator",
                                                   .step = 2,
                                                   .call = "delete services shop/db",
                                                   .resource = "databases",
                                                   .until = 3}};
  EXPECT_THAT(trials_of({created_twice()}), Contains(testing::FieldsAre(wanted, false, false)));
}

TEST(TrialList, ShowsAPredecessorEvenIfTheControllerDeletesNothing) {
  Story story;
  story.call("watch", "databases").step().life("created", "databases");
  story.step().life("marked", "databases").call("update", "databases", {"metadata.finalizers"}).life("removed", "databases");
  const auto views = [&story] { return needed(trials_of({story.record}), disturbances::old_view); };
  story.step();
  EXPECT_THAT(views(), Not(Contains(HasSubstr("after step 3"))));
  story.step().life("created", "databases");
  EXPECT_THAT(views(), Contains("operator restarts after step 4 with a view of databases from before step 2"));
  EXPECT_THAT(views(), Contains(HasSubstr("after step 4 with a view of databases from before `update databases shop/db`")));
}

TEST(TrialList, NamesAWriteByAFieldThatEveryRunChanges) {
  const auto run = [](const char* random) {
    return Story().step().call("update", "services").call("update", "services", {random, "spec.ports"}).record;
  };
  EXPECT_THAT(needed(trials_of({run("data.a1"), run("data.b2")}), disturbances::killed), ElementsAre(HasSubstr("that sets spec.ports")));
}

TEST(TrialList, DoesNotNeedAWriteThatOnlySomeRunsMake) {
  const auto trials = trials_of(
      {Story().step().call("create", "services").record, Story().step().call("create", "services").call("create", "secrets").record});
  EXPECT_THAT(needed(trials, disturbances::killed), ElementsAre(Not(HasSubstr("secrets"))));
}

TEST(TrialList, HidesTwoStepsOnlyIfTheSecondDoesNotUndoTheFirst) {
  Story story;
  story.call("watch", "databases");
  for (const int size : {1, 2, 1, 3}) {
    const Json object = {{"metadata", {{"generation", story.steps}}}, {"spec", {{"size", size}}}, {"status", {{"seen", story.steps}}}};
    story.step().add(history::Rested{.step = story.steps, .objects = {{.resource = "databases", .name = "db", .text = object.dump()}}});
  }
  EXPECT_THAT(needed(trials_of({story.record}), disturbances::unseen), ElementsAre(HasSubstr("from step 1"), HasSubstr("from step 3")));
}

TEST(TrialList, HidesNeitherAnUpdateThatIsIgnoredNorWhatIsNotWatchedYet) {
  for (const bool acts : {false, true}) {
    Story story;
    story.call("watch", "databases").step().life("created", "databases").call("create", "services").life("created", "services");
    story.step().call("watch", "services");
    if (acts) story.call("update", "services", {"spec.ports"});
    story.add(history::Rested{.step = 2, .objects = {{.resource = "databases", .name = "db", .text = R"({"metadata": {}, "spec": 2})"}}});
    EXPECT_EQ(needed(trials_of({story.record}), disturbances::unseen).size(), acts ? 1U : 0U);
  }
}

TEST(TrialList, DoesNotGrowWithALoop) {
  const auto looping = [](int times) {
    Story story;
    for (story.step(); times > 0; --times) story.call("update", "services", {"status.count"});
    return trials_of({story.record}).size();
  };
  EXPECT_EQ(looping(10), looping(1000));
}

struct QueueOfTrials : testing::Test {
  static PlannedTrial planned(How how, const char* call) {
    return {.disturb = {{.how = how, .process = "operator", .step = 1, .call = call}}, .is_extra = true};
  }
  static TrialOutcome failing(std::vector<std::string> symptoms) { return {.symptoms = std::move(symptoms), .directory = "runs/1"}; }
  void run_new(const TrialOutcome& outcome) { queue.ended(queue.next_new().value(), outcome); }
  void repeat(const TrialOutcome& outcome) { queue.ended(queue.next_repeat().value(), outcome); }

  const std::vector<PlannedTrial> plan{planned(disturbances::killed, "create pods"), planned(disturbances::fails, "create secrets"),
                                       planned(disturbances::old_view, "create pods")};
  Ledger ledger;
  TrialQueue queue{ledger, plan};
};

TEST_F(QueueOfTrials, AFindingHasTheSymptomsThatCameTwice) {
  run_new(failing({"a", "b"}));
  EXPECT_TRUE(ledger.findings.empty());
  EXPECT_FALSE(ledger.trials[0].is_extra) << "an exploration that ends now is incomplete";
  repeat({});
  repeat(failing({"b", "c"}));
  EXPECT_THAT(ledger.findings.at(0).symptoms, ElementsAre("b"));
  EXPECT_EQ(ledger.findings[0].runs, 3);
}

TEST_F(QueueOfTrials, AFailureThatDoesNotComeAgainIsNeitherAFindingNorAPass) {
  run_new(failing({"a"}));
  repeat({});
  repeat({});
  EXPECT_EQ(ledger.trials[0].state, trial_state::failed_once);
  EXPECT_TRUE(ledger.findings.empty());
}

TEST_F(QueueOfTrials, OnlyTrialsWithTheSameCauseShareAFinding) {
  for (int trial = 0; trial < 3; ++trial) run_new(failing({"a"}));
  EXPECT_EQ(queue.next_repeat(), 0U);
  EXPECT_EQ(queue.next_repeat(), 2U);
  queue.ended(0, failing({"a"}));
  queue.ended(2, failing({"a"}));
  EXPECT_FALSE(queue.next_repeat());
  ASSERT_EQ(ledger.findings.size(), 2U);
  EXPECT_THAT(ledger.findings[0].trials, ElementsAre(plan[0].name(), plan[1].name()));
}

TEST_F(QueueOfTrials, TheSameSymptomOfAnotherReplicaJoinsAFinding) {
  run_new(failing({"pods db-1 missing"}));
  repeat(failing({"pods db-1 missing"}));
  run_new(failing({"pods db-2 missing"}));
  EXPECT_THAT(ledger.findings.at(0).symptoms, ElementsAre("pods db-1 missing", "pods db-2 missing"));
  EXPECT_EQ(ledger.trials[1].state, trial_state::found);
}

TEST_F(QueueOfTrials, AnExtraDeleteInAnotherStepIsAnotherFinding) {
  std::vector<PlannedTrial> views{plan[2], plan[2]};
  views[1].disturb[0].step = 2;
  TrialQueue of_views(ledger, views);
  for (const std::size_t trial : {0, 0, 1, 1}) of_views.ended(trial, failing({"no_extra_create_or_delete: db"}));
  EXPECT_EQ(ledger.findings.size(), 2U);
}

TEST(GroupOfTrials, TakesInAPartOfItsSymptomsOnlyFromTheSameStep) {
  const OperatorFinding wide{
      .cause = "unseen", .symptoms = {"same_end_state: services db missing", "no_hot_loop: operator repeats create pods"}, .step = 2};
  OperatorFinding part = wide, whole = wide;
  part.symptoms.pop_back();
  EXPECT_TRUE(wide.explains(part));
  part.step = whole.step = 4;
  EXPECT_FALSE(wide.explains(part));
  EXPECT_TRUE(wide.explains(whole));
}

TEST_F(QueueOfTrials, WhatUndisturbedRunsShowIsToldOnceAndHidesNothingElse) {
  queue.undisturbed_ended(failing({"a"}));
  queue.undisturbed_ended(failing({"a"}));
  run_new(failing({"a"}));
  run_new(failing({"a", "b"}));
  repeat(failing({"a", "b"}));
  run_new({});
  run_new(failing({"a"}));
  EXPECT_EQ(ledger.trials[0].state, trial_state::unknown);
  EXPECT_EQ(ledger.findings.at(0).cause, undisturbed_trial);
  EXPECT_THAT(ledger.findings.at(1).symptoms, ElementsAre("b"));
}

TEST_F(QueueOfTrials, KeepsWhatOnlyOneUndisturbedRunShowsBesideAFinding) {
  queue.undisturbed_ended(failing({"a", "b"}));
  queue.undisturbed_ended(failing({"a"}));
  EXPECT_EQ(ledger.trials.back().state, trial_state::failed_once);
  EXPECT_THAT(ledger.trials.back().symptoms, ElementsAre("b"));
}

TEST_F(QueueOfTrials, ResumesWithWhatHasNoVerdict) {
  run_new({});
  run_new({.state = trial_state::unknown});
  run_new({});
  run_new({.state = trial_state::unknown});
  EXPECT_EQ(ledger.trials[1].state, trial_state::unknown);
  EXPECT_EQ(TrialQueue(ledger, plan).next_new(), 1U);
}

TEST_F(QueueOfTrials, ResumingDoesNotMakeATrialThatHasFailedAnExtraOne) {
  run_new(failing({"a"}));
  repeat(failing({"b"}));
  repeat(failing({"c"}));
  EXPECT_EQ(TrialQueue(ledger, plan).next_new(), 0U);
  EXPECT_FALSE(ledger.trials[0].is_extra);
  EXPECT_TRUE(ledger.trials[1].is_extra);
}

TEST_F(QueueOfTrials, ResumingRepeatsASuspect) {
  run_new(failing({"a"}));
  EXPECT_TRUE(ledger.trials[0].is_suspect());
  EXPECT_THAT(gaps_of(ledger), Contains("1 suspect not repeated yet"));
  TrialQueue resumed(ledger, plan);
  resumed.ended(resumed.next_repeat().value(), failing({"a"}));
  EXPECT_THAT(ledger.findings.at(0).symptoms, ElementsAre("a"));
}

TEST_F(QueueOfTrials, AWriteIsTestedOnlyByAVerdictAtIt) {
  ledger.writes = {"create pods", "create secrets"};
  run_new({.state = trial_state::not_reached});
  run_new({});
  run_new({});  // an old view from before the first
  EXPECT_THAT(untested_writes(ledger), ElementsAre("create pods"));
}

TEST(TrialList, KeepsTheControllerDownInEachStepThatMakesItWriteAndFirstInADeletion) {
  EXPECT_THAT(needed(trials_of({created_twice()}), disturbances::down),
              ElementsAre("operator is down during step 2", "operator is down during step 1", "operator is down during step 3"));
}

TEST(TrialList, KnowsTheWritesOfAllRuns) {
  const std::vector runs{Story().step().call("create", "services").call("update", "pods", {"spec.a"}).record,
                         Story().step().call("create", "secrets").record};
  const CallPoints points = find_call_points(runs, [](std::string_view, std::string_view name) { return std::string(name); });
  EXPECT_THAT(points.writes, ElementsAre("create services shop/db", "update pods shop/db", "create secrets shop/db"));
}

}  // namespace skidpad::operators::trial_planning_test
