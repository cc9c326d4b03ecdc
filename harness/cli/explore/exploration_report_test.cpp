#include <gmock/gmock.h>

#include "harness/cli/explore/exploration_shards.hpp"
#include "harness/history/controller_calls.hpp"
#include "harness/history/object_states.hpp"
#include "harness/operators/baseline/symptoms.hpp"
#include "harness/operators/findings/bug_report.hpp"
#include "harness/operators/findings/trial_excerpts.hpp"
#include "harness/operators/testing/trial_story.hpp"
#include "harness/operators/trials/known_findings.hpp"
#include "harness/operators/trials/ledger_summary.hpp"
#include "harness/operators/trials/smaller_trials.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli::exploration_report_test {

using namespace ::testing;
using namespace operators;

class MergedExploration : public Test {
 protected:
  int merge(const std::vector<Ledger>& ledgers, const std::string& known = "") {
    out = folder.path() + "/" + std::to_string(++count);
    MergeCommand command{.out = out, .known = known};
    for (const Ledger& ledger : ledgers) {
      std::filesystem::create_directories(command.parts.emplace_back(folder.path() + "/" + std::to_string(++count)) + "/run");
      write_ledger(command.parts.back(), ledger);
    }
    std::ostringstream text;
    const std::shared_ptr<std::streambuf> before(std::cout.rdbuf(text.rdbuf()), [](std::streambuf* buffer) { std::cout.rdbuf(buffer); });
    const int code = merge_shards({}, command);
    printed = text.str();
    return code;
  }

  Ledger one{.scenario = "db",
             .shard = 1,
             .shards = 2,
             .trials = {{.name = "a", .state = "passed"}, {.name = "pair", .is_extra = true}},
             .elsewhere = {"b"},
             .has_ended = true};
  Ledger two{
      .scenario = "db", .shard = 2, .shards = 2, .trials = {{.name = "b", .state = "passed"}}, .elsewhere = {"a"}, .has_ended = true};
  runtime::ScratchFolder folder;
  std::string out, printed;
  int count = 0;
};

TEST_F(MergedExploration, IsGreenOnlyWithEveryShardAndTrial) {
  EXPECT_EQ(merge({one, two}), 0) << printed;
  EXPECT_EQ(merge({one, one}), 2);
  EXPECT_THAT(printed, HasSubstr("no results of shard 2/2"));
  EXPECT_EQ(merge({read_ledger(out)}), 2);
  for (const char* state : {"left", "unknown", "misspelled"}) {
    Ledger open = two;
    open.trials.front().state = state;
    EXPECT_EQ(merge({one, open}), 2) << state;
  }
  two.has_ended = false;
  EXPECT_EQ(merge({one, two}), 2);
  two.has_ended = true;
  one.elsewhere.emplace_back("c");
  EXPECT_EQ(merge({one, two}), 2);
  EXPECT_THAT(printed, HasSubstr("c: shard 1 left it to another"));
}

TEST_F(MergedExploration, NeedsOneVerdictUnlessItIsAnEmptyShard) {
  one.trials = {{.name = undisturbed_trial, .state = "passed"}};
  EXPECT_THAT(gaps_of(one), IsEmpty());
  one.trials.push_back({.name = "a", .state = "not_reached"});
  EXPECT_THAT(gaps_of(one), ElementsAre("no trial came to a verdict"));
  Ledger none = one;
  none.trials.pop_back();
  none.elsewhere.clear();
  EXPECT_THAT(gaps_of(none), ElementsAre(HasSubstr("no trial was selected")));
}

TEST_F(MergedExploration, IsIncompleteIfAFifthOfItsTrialsMissTheirCall) {
  two.trials.front().state = "not_reached";
  for (const char* name : {"c", "d", "e"}) two.trials.push_back({.name = name, .state = "passed"});
  EXPECT_EQ(merge({one, two}), 2);
  EXPECT_THAT(printed, HasSubstr("1 of 5 trials did not reach"));
  two.trials.push_back({.name = "f", .state = "passed"});
  EXPECT_EQ(merge({one, two}), 0) << printed;
}

TEST_F(MergedExploration, DoesNotPassWithAFailureThatDidNotRepeatUnlessItIsKnown) {
  two.trials.push_back({.name = "c", .state = "failed_once", .cause = "unseen", .symptoms = {"no_orphan: pods x"}});
  EXPECT_EQ(merge({one, two}), 2);
  EXPECT_THAT(printed, HasSubstr("1 failure did not repeat"));
  const std::string known = out + "/known.yaml";
  EXPECT_EQ(merge({one, two}, known), 0) << printed;
  two.trials.back().symptoms = {"no_orphan: pods y"};
  EXPECT_EQ(merge({one, two}, known), 2);
  two.findings = {{{"b"}, "unseen", {"no_orphan: pods x"}, "run"}};
  EXPECT_EQ(merge({one, two}, known), 1) << "now it repeats";
}

TEST_F(MergedExploration, KeepsExtraDeletesOfDifferentStepsApart) {
  one.findings =
      two.findings = {{.trials = {"a"}, .cause = "old_view", .symptoms = {"no_extra_create_or_delete: db"}, .directory = "run", .step = 2}};
  two.findings.front().step = 3;
  EXPECT_EQ(merge({one, two}), 1);
  EXPECT_EQ(read_ledger(out).findings.size(), 2U);
}

TEST_F(MergedExploration, RefusesOtherExplorationsAndRunsOutsideTheShard) {
  two.digest = "other";
  EXPECT_THROW(merge({one, two}), UsageError);
  one.trials.front().directory = "../1";
  EXPECT_THROW(merge({one}), UsageError);
  EXPECT_FALSE(std::filesystem::exists(out));
}

TEST_F(MergedExploration, FailsOnlyForNewFindings) {
  one.findings = {{{"a"}, "interrupted", {"no_orphan: pods x"}, "run"}};
  two.findings = {{{"b"}, "interrupted", {"no_orphan: pods x"}, "run"}};
  EXPECT_EQ(merge({one, two}), 1);
  EXPECT_THAT(read_ledger(out).findings, ElementsAre(::testing::Field(&OperatorFinding::trials, ElementsAre("a", "b"))));
  const std::string known = out + "/known.yaml";
  EXPECT_EQ(merge({one, two}, known), 0);
  EXPECT_FALSE(is_known(read_known_findings(known), "other-scenario", one.findings.front()));
  two.findings.front().cause = "old_view";
  EXPECT_EQ(merge({one, two}, known), 1);
  two.findings.front().cause = "interrupted+old_view";
  EXPECT_EQ(merge({one, two}, known), 0);
  two.findings.front().symptoms.emplace_back("no_panic: operator");
  EXPECT_EQ(merge({one, two}, known), 1);
  one.findings = two.findings = {};
  EXPECT_EQ(merge({one, two}, known), 0);
  EXPECT_THAT(printed, HasSubstr("not seen    the known finding no_orphan: pods x"));
  EXPECT_THAT(read_known_findings(out + "/known.yaml"), IsEmpty());
}

TEST_F(MergedExploration, HasReportsThatAreGreenOnlyWithItsExitCodeAndKeepTextAsText) {
  const auto file = [this](const char* name) { return history::read_file(out + "/" + name); };
  EXPECT_EQ(merge({one, two}), 0);
  EXPECT_THAT(file("junit.xml"), HasSubstr(R"(tests="2" failures="0" errors="0")"));
  EXPECT_EQ(file("annotations.txt"), "");
  two.trials.push_back({.name = "<b>", .reason = "no_orphan: <i>", .cause = "unseen", .symptoms = {"no_orphan: <i>"}});
  EXPECT_EQ(merge({one, two}), 2);
  EXPECT_THAT(printed, AllOf(HasSubstr("SUSPECT     <b>"), HasSubstr("0 findings, 1 suspect")));
  EXPECT_THAT(file("junit.xml"), HasSubstr(R"(failures="0" errors="1")"));
  one.findings = {{{"a"}, "interrupted", {"no_orphan: <script>\n::warning::"}, "run"}};
  EXPECT_EQ(merge({one, two}), 1);
  EXPECT_THAT(file("index.html"), AllOf(HasSubstr("1 new finding"), Not(ContainsRegex("<(b|i|script)>"))));
  EXPECT_THAT(file("junit.xml"), AllOf(HasSubstr(R"(failures="1" errors="1")"), Not(ContainsRegex("<(b|i|script)>"))));
  EXPECT_THAT(file("annotations.txt"), MatchesRegex("(::error title=[^\n]*\n){2}"));
  EXPECT_EQ(merge({one, two}, out + "/known.yaml"), 2);
  EXPECT_THAT(file("junit.xml"), HasSubstr(R"(failures="0" errors="1")"));
}

TEST(KnownFindings, HaveACauseThatTrialsCanHave) {
  const auto read = [](const std::string& cause) {
    return parse_known_findings("- {scenario: db, cause: '" + cause + "', symptoms: [a]}", "known.yaml");
  };
  for (const char* cause : {"undisturbed", "interrupted+old_view", "frozen+once"}) EXPECT_EQ(read(cause).at(0).cause, cause);
  for (const char* cause : {"killed", "once", "+once", "unseen+", "unseen+once+once"}) {
    EXPECT_THAT([&] { read(cause); },
                ThrowsMessage<UsageError>(AllOf(HasSubstr("known.yaml:1:"), HasSubstr("[0].cause"), HasSubstr("interrupted"))))
        << cause;
  }
}

TEST(KnownFindings, OfAConditionsMessageDoNotHideItsStatus) {
  const auto symptoms = [](const char* status, const char* message) {
    const auto story = [](const Json& condition) {
      return trial_samples::TrialStory{
          {trial_samples::object("databases", "db", Json{{"status", {{"conditions", Json::array({condition})}}}}.dump())}};
    };
    const Baseline baseline = story({{"type", "Ready"}, {"status", "True"}, {"message", "fine"}}).learned();
    std::vector<std::string> texts;
    for (const Symptom& one : symptoms_of(story({{"type", "Ready"}, {"status", status}, {"message", message}}).finished(baseline))) {
      texts.push_back(one.text());
    }
    std::erase_if(texts, [](const std::string& text) { return !text.starts_with("same_end_state"); });
    return texts;
  };
  const auto hides = [](const std::vector<std::string>& accepted, const std::vector<std::string>& found) {
    return is_known(parse_known_findings("- {scenario: db, cause: unseen, symptoms: " + Json(accepted).dump() + "}", "known.yaml"), "db",
                    {.cause = "unseen", .symptoms = found});
  };
  EXPECT_TRUE(hides(symptoms("True", "old"), symptoms("True", "older")));
  EXPECT_FALSE(hides(symptoms("True", "old"), symptoms("False", "gave up")));
  EXPECT_TRUE(hides({"same_end_state: databases shop/db status.conditions[Ready]"}, symptoms("True", "old")))
      << "as release 0.1.0 wrote it";
}

TEST(BugReport, ShowsADiffOfTheObjects) {
  using trial_samples::object;
  const trial_samples::TrialStory usual{{object("databases", "db", R"({"spec": {"size": 3, "tls": true}})"), object("secrets", "a")}};
  const trial_samples::TrialStory trial{{object("databases", "db", R"({"spec": {"size": 2}})"), object("secrets", "b")}};
  EXPECT_THAT(trial_diff(trial.finished(usual.learned())),
              ElementsAre("--- undisturbed runs, after step 1", "+++ this trial", "- secrets shop/a", "+ secrets shop/b",
                          "  databases shop/db", "-   spec.size: 3", "+   spec.size: 2", "-   spec.tls: true"));
  EXPECT_THAT(trial_diff(usual.finished(usual.learned())), IsEmpty());
}

TEST(BugReport, ShowsAShorterHistoryOnlyIfNothingElseDiffers) {
  using trial_samples::object;
  const auto state = [](const std::vector<std::string>& revisions, const char* spec) {
    history::Snapshot all{object("databases", "db", spec)};
    for (const std::string& data : revisions) all.push_back(object("controllerrevisions.apps", "db-" + data, Json{{"data", data}}.dump()));
    return all;
  };
  trial_samples::TrialStory usual{state({"a", "b"}, R"({"spec": 1})")};
  usual.add(std::chrono::seconds(9), "run", history::Rested{.step = 0, .reached = true, .objects = state({"a"}, R"({"spec": 1})")});
  const auto diff = [&](const char* spec) { return trial_diff(trial_samples::TrialStory{state({"b"}, spec)}.finished(usual.learned())); };
  EXPECT_THAT(diff(R"({"spec": 1})"), ::testing::Contains("- controllerrevisions.apps shop/db-a"));
  EXPECT_THAT(diff(R"({"spec": 2})"),
              AllOf(::testing::Contains("+   spec: 2"), ::testing::Not(::testing::Contains(HasSubstr("revisions")))));
}

constexpr char trial_text[] = R"(# It works.
name: db
topology: {etcd: 1, control_plane: 1, workers: 1}
install: [{file: "./config"}]
controllers: {own: [{name: operator, deployment: "system/manager"}]}
faults:
  - {kind: apply, file: "./db.yaml"}
  - {when: at_rest, kind: patch, object: {kind: Database, name: db}, patch: {spec: {size: 3}}}
  - {when: at_rest, kind: delete, file: "./db.yaml"}
  - {when: at_rest, kind: apply, file: "./db.yaml"}
trial: {disturb: [{how: old_view, process: operator, step: 3, until: 4}]}
)";

TEST(BriefScenario, SaysTheSameInAsFewLinesAsAUser) {
  EXPECT_EQ(write_brief_scenario(scenario::parse_scenario(trial_text, "other.yaml")), trial_text);
  const std::string bundled = history::read_file(scenario::find_scenario("node-loss", SKIDPAD_SOURCE_DIR "/scenarios"));
  for (const std::string& text :
       {bundled,
        std::string(
            "controllers: {}\nprobes: []\nworkload: {traffic: []}\nfaults: [{kind: partition, target: one_worker, duration: 5s}]\n")}) {
    const scenario::Scenario read = scenario::parse_scenario(text, "node-loss.yaml");
    EXPECT_EQ(write_scenario(scenario::parse_scenario(write_brief_scenario(read), "other.yaml")), write_scenario(read));
  }
}

TEST(SmallerTrial, KeepsTheStepsOfItsSideFaults) {
  const scenario::Scenario trial = scenario::parse_scenario(trial_text, "db.yaml");
  const scenario::Scenario smaller = cut_trial(trial, {.steps = {2}}).value();
  EXPECT_EQ(smaller.faults, (std::vector{trial.faults[0], trial.faults[2], trial.faults[3]}));
  EXPECT_EQ(smaller.trial->disturb.front().step, 2U);
  EXPECT_EQ(smaller.trial->disturb.front().until, 3U);
  EXPECT_EQ(std::ranges::count_if(cuts_of(trial), [&](const auto& cut) { return cut_trial(trial, cut).has_value(); }), 2)
      << "step 1, or step 2";
}

TEST(BugReport, KeepsRecordedTextAsText) {
  const BugReport report{"<img> [a](b)\n# c", {}, {{"Log", {"```", "\x1b[2J"}}}};
  EXPECT_EQ(report.markdown(), "# \\<img\\> \\[a\\](b) \\# c\n\n\n## Log\n\n``````\n```\n [2J\n``````\n");
  EXPECT_THAT(report.for_terminal(), Not(HasSubstr("\x1b")));
}

TEST(BugReport, ShowsLittleOfALongRunButTheCallAndEachLaterError) {
  using std::chrono::seconds;
  history::RunRecord record;
  const auto add = [&record](int time, auto event) {
    record.events.push_back({0, seconds(time), std::string(event.kind), "operator", history::EventFields::write(event)});
  };
  history::ControllerOutput output;
  for (int i = 0; i < 500; ++i) {
    add(i, history::ControllerCall{
               .verb = "create", .resource = "pods", .name = std::to_string(i), .status = 201, .injected = i == 100 ? "killed" : ""});
    output.lines.push_back({i * 1000L, (i % 100 == 50 ? "ERROR " : "line ") + std::to_string(i)});
  }
  add(100, history::Disturbed{.how = "killed", .call = "create pods 100"});
  add(500, output);
  EXPECT_THAT(trial_timeline(record, {}, seconds(400)),
              AllOf(SizeIs(Lt(25)), Contains(EndsWith("100   <== killed")), Contains(EndsWith("pods 400"))));
  EXPECT_THAT(trial_log(record, seconds(400)), AllOf(SizeIs(Lt(20)), Contains(EndsWith("line 100")), Contains(EndsWith("ERROR 150")),
                                                     Contains(HasSubstr("ERROR")).Times(1)));
}

}  // namespace skidpad::cli::exploration_report_test
