#include "harness/operators/suite/judges.hpp"

#include "harness/check/testing/story.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/testing/trial_story.hpp"

namespace skidpad::suites::trials::judges_test {

using namespace operators::trial_samples;

std::string symptoms(const TrialStory& trial, const std::optional<operators::Baseline>& baseline = TrialStory().learned()) {
  std::string text;
  for (const operators::Symptom& one : operators::symptoms_of(trial.finished(baseline))) text += (text.empty() ? "" : "; ") + one.text();
  return text;
}

TEST(TrialJudges, PassOnlyWithAllTheirEvidence) {
  const history::RunRecord whole = TrialStory().finished(TrialStory().learned());
  history::RunRecord cut = whole, alone = whole;
  std::erase_if(cut.events, [](const history::Event& event) { return event.time > 30s; });
  for (history::Event& event : alone.events) event.fields.erase("baseline");
  for (const GuaranteeType* const type : {&guarantee::same_end_state, &guarantee::no_extra_create_or_delete, &guarantee::no_orphan,
                                          &guarantee::no_stuck_finalizer, &guarantee::no_panic}) {
    EXPECT_EQ(check::testing::judged(*type, whole).verdict, Verdict::pass) << type->name;
    EXPECT_EQ(check::testing::judged(*type, cut).verdict, Verdict::unknown) << type->name;
  }
  EXPECT_EQ(check::testing::judged(guarantee::same_end_state, alone).verdict, Verdict::unknown);
}

TEST(TrialJudges, LeaveToUndisturbedRunsWhatTheyShowToo) {
  const TrialStory stuck{{stuck_object()}};
  EXPECT_EQ(symptoms(stuck, std::nullopt), "no_stuck_finalizer: databases keeps example.com/backup");
  EXPECT_EQ(symptoms(stuck, stuck.learned()), "");
  EXPECT_EQ(symptoms(stuck), "no_stuck_finalizer: databases keeps example.com/backup; same_end_state: databases shop/db extra");
}

TEST(TrialJudges, AllowWhatComesOnATimerForAsLongAsTheTrialLasts) {
  const auto story = [](Duration every, Duration until, Duration end) {
    TrialStory trial{.end = end};
    for (Duration time = 11s; time < until; time += every) trial.add(time, "", life(ObjectLife::created, "secrets", describe(time)));
    return trial;
  };
  const std::string too_often = "no_extra_create_or_delete: secrets shop/db created extra";
  EXPECT_EQ(symptoms(story(15s, 300s, 300s), story(15s, 60s, 60s).learned()), "");
  EXPECT_EQ(symptoms(story(5s, 300s, 300s), story(15s, 60s, 60s).learned()), too_often);
  EXPECT_EQ(symptoms(story(2s, 18s, 300s), story(2s, 16s, 60s).learned()), too_often);
}

TEST(TrialJudges, DoNotCountAChildOfAnOwnerThatIsGone) {
  TrialStory undisturbed;
  undisturbed.add(20s, "", life(ObjectLife::removed, "databases", "owner"));
  for (const Duration time : {19s, 21s}) {
    TrialStory trial = undisturbed;
    trial.add(time, "", life(ObjectLife::created, "services", "child", "owner"));
    EXPECT_EQ(symptoms(trial, undisturbed.learned()), time < 20s ? "no_extra_create_or_delete: services shop/db created extra" : "");
  }
}

TEST(TrialJudges, TellWhatIsTakenBackFromWhatIsDestroyed) {
  for (const Duration deleted : {19s, 21s}) {
    TrialStory trial;
    trial.add(20s, "", life(ObjectLife::created, "services", "new"));
    trial.add(deleted, "", life(ObjectLife::removed, "services", deleted < 20s ? "old" : "new"));
    const Guarantee result = check::testing::judged(guarantee::no_extra_create_or_delete, trial.finished(TrialStory().learned()));
    ASSERT_EQ(result.violations.size(), 2U);
    for (const Violation& one : result.violations) EXPECT_EQ(one.charge.rule, deleted < 20s ? "object" : "taken_back");
  }
}

TEST(TrialJudges, TellPanicsFromErrors) {
  struct Case {
    std::vector<std::string> log;
    std::int64_t exit_code;
    const char* symptom;
    bool fails_at_start = false;
  };
  const Case cases[] = {
      {{"panic: boom", " /go/src/runtime/panic.go:770 +0x132", " /src/db/resize.go:41 +0x1f"}, 2, "no_panic: op panics in resize.go"},
      {{R"(ERROR log/log.go:9 Observed a panic {"stacktrace": "f()\n\tsigs.k8s.io/controller-runtime@v0.19.0/c.go:1 )"
        R"(+0x1\ng()\n\t/src/resize.go:41 +0x1f"})",
        "panic: runtime error: nil [recovered]"},
       0,
       "no_panic: op panics in resize.go"},
      {{"thread 'tokio' panicked at src/main.rs:3:5:"}, 0, "no_panic: op panics in main.rs"},
      {{"Traceback (most recent call last):", "KeyError: 'status'"}, 0, "no_panic: op panics"},
      {{"Traceback (most recent call last):", "ApiException: (500)"}, 0, ""},
      {{"giving up"}, 1, "no_panic: op exits with code 1"},
      {{"working"}, 137, ""},
      {{"panic: leader election lost"}, 2, ""},
      {{"leader election lost"}, 139, "no_panic: op exits with code 139"},
      {{"panic: cannot list"}, 2, "", true},
      {{"panic: runtime error: nil"}, 2, "no_panic: op panics", true},
  };
  for (const Case& one : cases) {
    TrialStory trial{.log = one.log};
    if (one.exit_code != 0) trial.add(20s, "op", history::ControllerExited{.pod = "a", .exit_code = one.exit_code});
    trial.add(one.fails_at_start ? 6s : 19s, "op", ControllerCall{.pod = "a", .verb = "list", .resource = "pods", .status = 500});
    EXPECT_EQ(symptoms(trial), one.symptom) << one.log.front();
  }
}

TEST(TrialJudges, AllowADeniedPathThatTheScenarioLists) {
  for (const std::string path : {"/oapi", "/oa"}) {
    TrialStory trial;
    trial.add(2s, "op", history::ConductAsked{.may_be_forbidden = {path}});
    trial.add(5s, "op", ControllerCall{.pod = "a", .verb = "get", .name = "/oapi/v1", .status = 403, .denied = "no"});
    EXPECT_EQ(symptoms(trial), path == "/oapi" ? "" : "no_forbidden_call: op is denied get /oapi/v1");
  }
}

TEST(TrialJudges, AllowOnlySlowTicksAtRest) {
  for (const Duration every : {3s, 5s}) {
    TrialStory trial;
    ControllerCall tick = call_samples::patch("a");
    tick.changed_fields = {"status.checkedAt"};
    call_samples::repeat_call(trial, {12s, 59s}, every, tick);
    EXPECT_EQ(symptoms(trial), every < 4s ? "comes_to_rest: op keeps rewriting fields" : "");
  }
}

TEST(TrialJudges, NoticeARandomValueThatIsReplacedUnlessUndisturbedRunsReplaceItToo) {
  const auto story = [](const std::string& password, const std::string& replaced_key) {
    TrialStory trial{{object("secrets", "db", R"({"data": {"user": "admin", "password": ")" + password + "\"}}")}};
    if (!replaced_key.empty()) {
      trial.add(20s, "", history::ValueReplaced{.step = 1, .namespace_name = "shop", .name = "db", .key = replaced_key});
    }
    return trial;
  };
  const auto learned = [&story](const std::string& key) {
    return operators::learn_baseline(std::vector{story("digest:1a", key).finished(), story("digest:2b", "").finished()});
  };
  EXPECT_EQ(symptoms(story("digest:3c", "password"), learned("")), "same_end_state: secrets shop/db data.password replaced");
  EXPECT_EQ(symptoms(story("digest:3c", "password"), learned("password")), "");
  EXPECT_EQ(symptoms(story("digest:3c", "user"), learned("")), "") << "the end state shows whether a fixed value is right";
}

TEST(TrialJudges, CountAProbeThatSucceedsInUndisturbedRuns) {
  const TrialStory failing{.failing_probes = {{"probe cloud", "fails: twice"}}};
  EXPECT_EQ(symptoms(failing), "same_end_state: probe cloud fails");
  EXPECT_EQ(symptoms(failing, failing.learned()), "");
}

TEST(TrialJudges, IgnoreTheFieldsThatTheScenarioNamesAndNoOthers) {
  const auto story = [](const char* json) {
    return TrialStory{.objects = {object("databases", "db", json)},
                      .ignored = {"data* status.conditions[Backup]", "databases status.last*Id"}};
  };
  const operators::Baseline baseline = story(R"({"status": {"lastJobId": {"a": 1}, "lastJob": 1}})").learned();
  EXPECT_EQ(symptoms(story(R"({"status": {"lastJobId": {"a": 2}, "lastJob": 1, "conditions": [{"type": "Backup"}]}})"), baseline), "");
  EXPECT_EQ(symptoms(story(R"({"status": {"lastJobId": {"a": 1}, "lastJob": 2}})"), baseline),
            "same_end_state: databases shop/db status.lastJob");
  EXPECT_EQ(baseline.undecided().size(), 2U);
}

}  // namespace skidpad::suites::trials::judges_test
