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

void undisturbed_runs_panic(Timeline& run) {
  run.add(onset, "run",
          operators::TrialBegan{.disturbed = true, .baseline = operators::encode(TrialStory{.log = {"panic: at known.go:1"}}.learned())});
}

void write_cordon(Timeline& run, const Spot& spot) {
  run.add(spot.at, "after", core::Traces{.left = {{"Node/" + spot.where, std::string(core::Traces::cordon)}}});
}

void undisturbed_runs_cordon(Timeline& run) {
  TrialStory story;
  story.add(story.end, "after", core::Traces{.left = {{"Node/worker-1", std::string(core::Traces::cordon)}}});
  run.add(onset, "run", operators::TrialBegan{.disturbed = true, .baseline = operators::encode(story.learned())});
}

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
    run.add(time - 1ms, "op",
            history::ControllerCall{.pod = "a",
                                    .verb = "delete",
                                    .resource = resource,
                                    .namespace_name = "shop",
                                    .name = "db",
                                    .status = 200,
                                    .conditional = has_precondition});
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

/// The spot is a controller, and the time of its one call too many. Every so often, an object is created for an owner that is gone.
void write_collected(Timeline& run, const Spot& spot, Duration calls_every, Duration creations_every) {
  TrialStory{.end = run.end}.tell(run, std::nullopt);
  run.add(spot.at - 9s, "owner", operators::trial_samples::life("removed", "databases", "owner"));
  for (Duration time = spot.at - 8s; time < spot.at; time += creations_every) {
    run.add(time, "child", operators::trial_samples::life("created", "services", "1", "owner"));
  }
  check::call_samples::repeat_call(run, {spot.at - 8s, spot.at}, calls_every, check::call_samples::patch("a"));
  for (history::Event& event : run.record.events) event.subject = event.subject == "op" ? spot.where : event.subject;
}

/// The API is busy in its last samples, and in one of them an object is created for an owner that is gone.
void write_busy_api(Timeline& run, const Spot& spot, int busy_samples_after) {
  run.add(spot.at - 9s, "owner", operators::trial_samples::life("removed", "databases", "owner"));
  run.add(spot.at, "child", operators::trial_samples::life("created", "services", "1", "owner"));
  for (int index = -12; index <= busy_samples_after + 1; ++index) {
    run.sample(spot.at + index * 2s - 1s, std::string(core::api_revision_metric), std::max(index + 3, 0) * 10'000.0);
  }
}

void hurried_trial(Timeline& run) {
  run.add(onset - 1s, "run", operators::TrialBegan{.disturbed = true});
  run.add(onset, "run", history::StepBegan{.step = 2});
}

/// The spot is the time of one call too many. The step in between is not one that the waiver knows.
void write_calls_of_two_steps(Timeline& run, const Spot& spot) {
  TrialStory{.end = run.end}.tell(run, std::nullopt);
  run.add(spot.at - 4s, "run", history::StepBegan{.step = 1});
  check::call_samples::repeat_call(run, {spot.at - 8s, spot.at}, 200ms, check::call_samples::patch("a"));
}

/// Undisturbed runs begin with one revision, and end with two and a status that names the second.
struct ShorterHistory {
  std::vector<std::string> revisions{"db-1"};
  std::string revision = R"({"data": "second"})", status = "revision 1 is active";
  std::string lagging = "databases";
  std::int64_t hidden_from_step = 0;
  std::string first = R"({"data": "first"})";

  void write(Timeline& run, Duration time) const {
    using operators::trial_samples::object;
    const auto database = [](const std::string& message) {
      return object("databases", "db", Json{{"status", {{"message", message}}}}.dump());
    };
    const std::string resource = "controllerrevisions.apps";
    TrialStory undisturbed{
        {object(resource, "db-1", first), object(resource, "db-2", R"({"data": "second"})"), database("revision 2 is active")}};
    undisturbed.add(9s, "run", history::Rested{.step = 0, .reached = true, .objects = {object(resource, "db-1", first)}});
    TrialStory trial{.objects = {database(status)}, .end = time};
    for (const std::string& name : revisions) trial.objects.push_back(object(resource, name, revision));
    trial.tell(run, undisturbed.learned());
    run.add(onset, "op", history::Disturbed{.id = "disturbance-1", .how = "unseen", .step = hidden_from_step, .resource = lagging});
  }
};

void unseen_for_a_moment(Timeline& run) {
  run.add(onset, "disturbance-1", history::FaultInjected{.fault_kind = "mishap_unseen", .process = "op"});
  run.record.events.push_back({.time = onset + 1ms, .kind = std::string(history::event_kind::fault_healed), .subject = "disturbance-1"});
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
    {.waiver = "undisturbed_too",
     .impairment = undisturbed_runs_panic,
     .offence = {&trials::guarantee::no_panic, "panic", write_panic},
     .from = std::nullopt,
     .until = 2h,
     .where = "known.go",
     .elsewhere = "new.go"},
    {.waiver = "undisturbed_too",
     .impairment = undisturbed_runs_cordon,
     .offence = {&core::guarantee::no_traces_left, "cordon", write_cordon},
     .from = std::nullopt,
     .where = "worker-2",
     .elsewhere = "control-plane-1"},
    {.waiver = "replicas_follow",
     .impairment = disturbed_by("old_view"),
     .offence = {&trials::guarantee::no_extra_create_or_delete, "replica", write_extra_pod},
     .until = 20s},
    {.waiver = "replicas_follow",
     .impairment = disturbed_by("node_restarts"),
     .offence = {&trials::guarantee::no_extra_create_or_delete, "taken_back", write_taken_back},
     .until = 20s},
    {.waiver = "older_spec_followed",
     .impairment = disturbed_by("old_view"),
     .offence = {&trials::guarantee::no_extra_create_or_delete, "older_spec",
                 [](Timeline& run, const Spot& spot) { OlderSpec().write(run, spot.at); }},
     .until = 20s},
    {.waiver = "conflicts_while_behind",
     .impairment = disturbed_by("unseen"),
     .offence = {&core::guarantee::no_hot_loop, "conflicts", write_conflicts},
     .until = 11s,
     .where = "op",
     .elsewhere = "other"},
    {.waiver = "collected_while_behind",
     .impairment = disturbed_by("old_view"),
     .offence = {&core::guarantee::no_hot_loop, "collected",
                 [](Timeline& run, const Spot& spot) { write_collected(run, spot, 200ms, 200ms); }},
     .until = 11s,
     .where = "op",
     .elsewhere = "other"},
    {.waiver = "collector_busy_while_behind",
     .impairment = disturbed_by("unseen"),
     .offence = {&core::guarantee::api_writes_bounded, "collected", [](Timeline& run, const Spot& spot) { write_busy_api(run, spot, 3); }},
     .until = 11s},
    {.waiver = "steps_in_a_row",
     .impairment = hurried_trial,
     .offence = {&core::guarantee::no_hot_loop, "several_steps", write_calls_of_two_steps},
     .until = 10s},
    {.waiver = "shorter_history",
     .impairment = unseen_for_a_moment,
     .offence = {&trials::guarantee::same_end_state, "history",
                 [](Timeline& run, const Spot& spot) { ShorterHistory().write(run, spot.at); }}},
};

TEST(TrialWaivers, DoNotExcuseMoreCallsThanTheGarbageCollectorCauses) {
  for (const auto& [creations_every, verdict] : {std::pair(100ms, check::Verdict::pass), std::pair(250ms, check::Verdict::fail)}) {
    Timeline run;
    disturbed_by("old_view")(run);
    write_collected(run, {.at = onset + 9s, .where = "op"}, 50ms, creations_every);
    EXPECT_EQ(check::judge(core::guarantee::no_hot_loop, check::JudgedRun(run.finished()), check::waivers()).verdict, verdict)
        << creations_every.count();
  }
}

TEST(TrialWaivers, DoNotExcuseTooManyCallsWithinOneStep) {
  for (const auto& [last, verdict] : {std::pair(4s, check::Verdict::pass), std::pair(9s, check::Verdict::fail)}) {
    Timeline run;
    TrialStory{.end = run.end}.tell(run, std::nullopt);
    hurried_trial(run);
    check::call_samples::repeat_call(run, {onset - 5s, onset + last}, 200ms, check::call_samples::patch("a"));
    EXPECT_EQ(check::judge(core::guarantee::no_hot_loop, check::JudgedRun(run.finished()), check::waivers()).verdict, verdict)
        << last.count();
  }
}

TEST(TrialWaivers, DoNotExcuseAnApiThatStaysBusyAfterTheLastChangeOfAStep) {
  const auto verdict = [](Duration works_for, int busy_samples, int samples) {
    Timeline run;
    hurried_trial(run);
    run.add(onset + samples * 2s, "run", history::Rested{.step = 2, .reached = true, .quiet = samples * 2s - works_for});
    for (int index = 0; index <= samples; ++index) {
      run.sample(onset + index * 2s, std::string(core::api_revision_metric), std::min(index, busy_samples) * 10'000.0);
    }
    return check::judge(core::guarantee::api_writes_bounded, check::JudgedRun(run.finished()), check::waivers()).verdict;
  };
  EXPECT_EQ(verdict(9s, 5, 6), check::Verdict::pass);
  EXPECT_EQ(verdict(13s, 7, 8), check::Verdict::fail) << "the step is busy for too long";
  EXPECT_EQ(verdict(9s, 6, 6), check::Verdict::unknown) << "it was never seen at rest";
  EXPECT_EQ(verdict(5s, 10, 10), check::Verdict::fail);
}

TEST(TrialWaivers, DoNotExcuseAnApiThatStaysBusyAfterTheGarbageCollector) {
  Timeline run;
  disturbed_by("unseen")(run);
  write_busy_api(run, {onset + 5s}, 6);
  EXPECT_EQ(check::judge(core::guarantee::api_writes_bounded, check::JudgedRun(run.finished()), check::waivers()).verdict,
            check::Verdict::fail);
}

TEST(TrialWaivers, DoNotExcuseAHistoryThatASkippedStepDoesNotExplain) {
  const ShorterHistory stories[] = {{.revisions = {}},
                                    {.revisions = {"db-1", "db-2", "db-3"}},
                                    {.revision = R"({"data": "second", "metadata": {"ownerReferences": [{"name": "other"}]}})"},
                                    {.revision = R"({"data": "first"})"},
                                    {.revision = R"({"data": "second", "paused": true})", .first = R"({"data": "second", "paused": true})"},
                                    {.revision = R"({"data": "second", "paused": true})"},
                                    {.status = "revision 1 has failed"},
                                    {.status = "revision 7 is active"},
                                    {.status = "revision 0 is active"},
                                    {.revision = R"({"data": "second", "status": {"phase": "Failed"}})"},
                                    {.revision = R"({"data": "second", "metadata": {"labels": {"app": "other"}}})"},
                                    {.lagging = "controllerrevisions.apps"},
                                    {.hidden_from_step = 1}};
  for (const ShorterHistory& story : stories) {
    Timeline run;
    unseen_for_a_moment(run);
    story.write(run, onset + 5s);
    EXPECT_EQ(check::judge(trials::guarantee::same_end_state, check::JudgedRun(run.finished()), check::waivers()).verdict,
              check::Verdict::fail)
        << &story - stories;
  }
}

TEST(TrialWaivers, ExcuseAHistoryOnlyIfItLacksWholeRevisionsOfHiddenSteps) {
  using History = std::vector<std::string>;
  const auto objects = [](const History& revisions) {
    decltype(TrialStory::objects) all;
    for (const std::string& one : revisions) {
      all.push_back(operators::trial_samples::object("controllerrevisions.apps", "db-" + std::to_string(all.size()), one));
    }
    return all;
  };
  const std::string first = R"({"size": 1, "image": "a"})", second = R"({"size": 2, "image": "a", "tls": true})",
                    third = R"({"size": 2, "image": "b", "tls": true})";
  const std::string without_tls = R"({"size": 2, "image": "b"})", old_size = R"({"size": 1, "image": "b"})";
  const std::string with_finalizer = R"({"size": 2, "image": "b", "tls": true, "metadata": {"finalizers": ["a"]}})";
  const auto numbered = [](const std::string& revision, int number) {
    return R"({"revision": )" + std::to_string(number) + ", " + revision.substr(1);
  };
  const auto labelled = [](const std::string& revision, const std::string& role) {
    return R"({"metadata": {"labels": {"role": ")" + role + "\"}}, " + revision.substr(1);
  };
  const std::string old = labelled(numbered(first, 1), "old"), old_second = labelled(numbered(second, 2), "old");
  const History three = {old, old_second, labelled(numbered(third, 3), "active")};
  struct Story {
    History step_0, step_1, step_2, trial;
    check::Verdict verdict = check::Verdict::fail;
    bool sees_step_1 = false;
  };
  const Story stories[] = {
      {{first}, {first, second}, {first, second, third}, {first, third}, check::Verdict::pass},
      {{first}, {first, second}, {first, second, third}, {third}},
      {{first}, {first, second}, {first, second, third}, {third, first}},
      {{first}, {first, second}, {first, second, third}, {first, third}, check::Verdict::fail, true},
      {{first}, {first, second}, {first, second, first}, {first}, check::Verdict::fail, true},
      {{first}, {first, second}, {first, second, third}, {first, with_finalizer}},
      {{}, {first, second}, {first, second, third, old_size}, {third, old_size}, check::Verdict::pass},
      {{first}, {first, second}, {first, second, third}, {old_size, second}},
      {{}, {first}, {first, second}, {second}, check::Verdict::pass},
      {{numbered(first, 1)},
       {numbered(first, 1), second},
       {numbered(first, 1), second, numbered(third, 3)},
       {numbered(first, 1), numbered(third, 2)},
       check::Verdict::pass},
      {{numbered(first, 1)},
       {numbered(first, 1), second},
       {numbered(first, 1), second, numbered(third, 3)},
       {numbered(first, 1), numbered(third, 1)}},
      {{old}, {old, old_second}, three, {old, labelled(numbered(third, 2), "active")}, check::Verdict::pass},
      {{old}, {old, old_second}, three, {old, labelled(numbered(third, 2), "old")}},
      {{old}, {old, old_second}, three, {old, numbered(third, 2)}},
      {{},
       {numbered(first, 1)},
       {numbered(first, 1), numbered(second, 2), numbered(third, 3)},
       {numbered(second, 1), numbered(third, 2)},
       check::Verdict::pass},
      {{}, {numbered(first, 1)}, {numbered(first, 1), numbered(second, 2), numbered(third, 3)}, {numbered(second, 2), numbered(third, 1)}},
      {{first}, {first, second}, {first, second, first}, {first}, check::Verdict::pass},
      {{first}, {first, second}, {first, second, first}, {first, second}},
      {{first}, {first, second}, {first, second, third}, {second, without_tls}},
      {{first}, {first, second}, {first, second, third}, {without_tls, third}},
      {{first}, {second}, {third}, {old_size}}};
  for (const Story& story : stories) {
    TrialStory undisturbed{objects(story.step_2)};
    undisturbed.add(8s, "run", history::Rested{.step = -1, .reached = true, .objects = objects(story.step_0)});
    undisturbed.add(9s, "run", history::Rested{.step = 0, .reached = true, .objects = objects(story.step_1)});
    Timeline run;
    unseen_for_a_moment(run);
    run.add(8s, "run", history::Rested{.step = -1, .reached = true, .objects = objects(story.step_0)});
    if (story.sees_step_1) run.add(9s, "run", history::Rested{.step = 0, .reached = true, .objects = objects(story.step_1)});
    TrialStory{.objects = objects(story.trial), .end = onset + 5s}.tell(run, undisturbed.learned());
    run.add(onset, "op", history::Disturbed{.id = "disturbance-1", .how = "unseen", .resource = "databases"});
    EXPECT_EQ(check::judge(trials::guarantee::same_end_state, check::JudgedRun(run.finished()), check::waivers()).verdict, story.verdict)
        << &story - stories;
  }
}

TEST(TrialWaivers, DoNotExcuseADeleteThatAnOlderSpecificationDoesNotJustify) {
  const OlderSpec stories[] = {{.has_precondition = false},
                               {.was_there_before = true},
                               {.step_of_owner = 1},
                               {.lagging = "pods"},
                               {.resource = "persistentvolumeclaims"},
                               {.resource = "secrets"}};
  for (const OlderSpec& story : stories) {
    Timeline run;
    disturbed_by("old_view")(run);
    story.write(run, onset + 5s);
    EXPECT_EQ(check::judge(trials::guarantee::no_extra_create_or_delete, check::JudgedRun(run.finished()), check::waivers()).verdict,
              check::Verdict::fail)
        << &story - stories;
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
    EXPECT_EQ(check::judge(core::guarantee::no_hot_loop, check::JudgedRun(run.finished()), check::waivers()).verdict, check::Verdict::fail)
        << status;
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
