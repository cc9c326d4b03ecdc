// When each waiver of trials excuses a violation.
#include <gtest/gtest.h>

#include "harness/operators/suite/judges.hpp"
#include "harness/operators/testing/trial_story.hpp"
#include "harness/suites/core/own_conduct.hpp"
#include "harness/suites/testing/waiver_case.hpp"

namespace skidpad::suites::waiver_cases::of_trials {
namespace {

using operators::trial_samples::TrialStory;

/// The spot is a source file.
void write_panic(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, std::nullopt);
  run.add(run.end, "op", history::ControllerOutput{.pod = "b", .lines = {{spot.at / 1ms, "panic: at " + spot.where + ":1"}}});
}

void undisturbed_runs_panic(Timeline& run) { run.add(onset, "run", operators::TrialBegan{.disturbed = true, .baseline = operators::encode(TrialStory{.log = {"panic: at known.go:1"}}.learned())}); }

void write_extra_pod(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, TrialStory().learned());
  run.add(spot.at, "pod", operators::trial_samples::life("created", "pods", "1", "set"));
}

void write_taken_back(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, TrialStory().learned());
  run.add(spot.at, "service", operators::trial_samples::life("created", "services", "1"));
  run.add(spot.at + 1ms, "service", operators::trial_samples::life("removed", "services", "1"));
}

/// Step 1 adds an object. With a view from before that step, the controller deletes it.
struct OlderSpec {
  std::string resource = "services";
  bool has_precondition = true, was_there_before = false;
  std::int64_t step_of_owner = 0;
  std::string lagging = "databases";

  void write(Timeline& run, Duration time) const {
    history::ObjectLife owner = operators::trial_samples::life("created", "databases", "owner");
    owner.step = step_of_owner;
    TrialStory undisturbed{{operators::trial_samples::object(resource, "db")}};
    undisturbed.add(5s, "owner", owner);
    const history::ObjectLife child = operators::trial_samples::life("created", resource, "1", "owner");
    undisturbed.add(12s, "child", child);
    undisturbed.add(9s, "run", history::Rested{.reached = true, .objects = was_there_before ? undisturbed.objects : history::Snapshot()});
    TrialStory{.end = run.end}.tell(run, undisturbed.learned());
    run.add(5s, "owner", owner);
    run.add(12s, "child", child);
    run.add(time - 2ms, "op", history::Disturbed{.id = "disturbance-1", .how = "old_view", .step = 1, .resource = lagging});
    run.add(time - 1ms, "op", history::ControllerCall{.pod = "a", .verb = "delete", .resource = resource, .namespace_name = "shop", .name = "db", .status = 200, .conditional = has_precondition});
    run.add(time, "child", operators::trial_samples::life("removed", resource, "1", "owner"));
  }
};

/// The spot is a controller, and the time of its one conflict too many.
void write_conflicts(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, std::nullopt);
  history::ControllerCall conflict = check::call_samples::patch("a");
  conflict.status = 409;
  check::call_samples::repeat_call(run, {spot.at - 8s, spot.at}, 200ms, conflict);
  for (history::Event& event : run.record.events) event.subject = event.subject == "op" ? spot.where : event.subject;
}

/// Of the controller "op", for 10 s. The next rest is 10 s later.
auto disturbed_by(const std::string& how) {
  return [how](Timeline& run) {
    run.add(onset, "disturbance-1", history::FaultInjected{.fault_kind = "mishap_" + how, .process = "op"});
    run.record.events.push_back({.time = onset + 10s, .kind = std::string(history::event_kind::fault_healed), .subject = "disturbance-1"});
    run.add(onset + 20s, "run", history::Rested{.step = 1, .reached = true});
  };
}

void trial_on_this_machine(Timeline& run) {
  run.record.header.driver = "process";
  run.add(onset, "run", operators::TrialBegan{});
}

const Cases cases{
    {.waiver = "host_overloaded", .impairment = trial_on_this_machine, .offence = etcd_outage, .leaves_doubt = true},
    {.waiver = "undisturbed_too", .impairment = undisturbed_runs_panic, .offence = {&trials::guarantee::no_panic, "panic", write_panic}, .from = std::nullopt, .until = 2h, .where = "known.go", .elsewhere = "new.go"},
    {.waiver = "replicas_follow", .impairment = disturbed_by("old_view"), .offence = {&trials::guarantee::no_extra_create_or_delete, "replica", write_extra_pod}, .until = 20s},
    {.waiver = "replicas_follow", .impairment = disturbed_by("node_restarts"), .offence = {&trials::guarantee::no_extra_create_or_delete, "taken_back", write_taken_back}, .until = 20s},
    {.waiver = "older_spec_followed", .impairment = disturbed_by("old_view"), .offence = {&trials::guarantee::no_extra_create_or_delete, "older_spec", [](Timeline& run, const Spot& spot) { OlderSpec().write(run, spot.at); }}, .until = 20s},
    {.waiver = "conflicts_while_behind", .impairment = disturbed_by("unseen"), .offence = {&core::guarantee::no_hot_loop, "conflicts", write_conflicts}, .until = 11s, .where = "op", .elsewhere = "other"},
};

TEST(TrialWaivers, DoNotExcuseADeleteThatAnOlderSpecificationDoesNotJustify) {
  const OlderSpec stories[] = {{.has_precondition = false}, {.was_there_before = true}, {.step_of_owner = 1}, {.lagging = "pods"}, {.resource = "persistentvolumeclaims"}, {.resource = "secrets"}};
  for (const OlderSpec& story : stories) {
    Timeline run;
    disturbed_by("old_view")(run);
    story.write(run, onset + 5s);
    EXPECT_EQ(check::judge(trials::guarantee::no_extra_create_or_delete, check::JudgedRun(run.finished()), check::waivers()).verdict, check::Verdict::fail) << &story - stories;
  }
}

TEST(TrialWaivers, DoNotExcuseAFloodOfConflictsOrOtherErrors) {
  for (const auto& [status, every] : {std::pair(409, 70ms), std::pair(500, 200ms)}) {
    Timeline run;
    disturbed_by("unseen")(run);
    TrialStory{.end = run.end}.tell(run, std::nullopt);
    history::ControllerCall call = check::call_samples::patch("a");
    call.status = status;
    check::call_samples::repeat_call(run, {onset, onset + 9s}, every, call);
    EXPECT_EQ(check::judge(core::guarantee::no_hot_loop, check::JudgedRun(run.finished()), check::waivers()).verdict, check::Verdict::fail) << status;
  }
}

TEST(TrialWaivers, DoNotBlameTheHostOnceAStepHasHitANode) {
  Timeline run;
  trial_on_this_machine(run);
  run.inject(onset, onset + 1s, "power_off", {"worker-1"});
  etcd_outage.write(run, {onset + 1h});
  EXPECT_EQ(check::judge(*etcd_outage.guarantee, check::JudgedRun(run.finished()), check::waivers()).verdict, check::Verdict::fail);
}

}  // namespace

}  // namespace skidpad::suites::waiver_cases::of_trials
