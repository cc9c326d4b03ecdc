#include "harness/night/night_reports.hpp"

#include <gtest/gtest.h>

#include <algorithm>

namespace skidpad::night {
namespace {

using check::Verdict;
using reports::NightChange;

Cell told_cell(const std::string& scenario, std::uint64_t seed) { return {scenario, "process", "v1.32.13", "standalone", "fast", seed}; }

RunResult told_result(const std::string& scenario, std::uint64_t seed, unsigned attempt, Verdict verdict, double recovery = 10) {
  RunResult result;
  result.cell = told_cell(scenario, seed);
  result.attempt = attempt;
  result.verdict = verdict;
  result.run_seconds = 100;
  if (verdict == Verdict::pass) result.recovery_seconds = recovery;
  if (verdict == Verdict::fail) result.failed = {"quorum_kept"};
  if (verdict == Verdict::fail) result.reason = "it was <b>lost</b>,\n100% of it | @all";
  result.directory = "runs/" + scenario;
  return result;
}

Night night_of(std::vector<RunResult> results) {
  Night night;
  night.header.name = "nightly";
  night.header.started_at = "2026-12-21T01:00:00Z";
  night.header.matrix = {{"retries", 1}, {"stop_early", true}};
  for (const char* scenario : {"a", "b", "c"}) {
    for (std::uint64_t seed = 1; seed <= 3; ++seed) night.header.cells.push_back(told_cell(scenario, seed));
  }
  night.header.scenario_files = {{"a", "scenarios/a,b:c.yaml"}};
  night.results = std::move(results);
  return night;
}

TEST(NightPicture, CountsFlakesAndSparedSeeds) {
  const reports::NightPicture picture =
      picture_of(night_of({told_result("a", 1, 1, Verdict::fail), told_result("a", 1, 2, Verdict::fail),
                           told_result("b", 1, 1, Verdict::fail), told_result("b", 1, 2, Verdict::pass)}));
  const reports::NightCounts counts = reports::count(picture);
  EXPECT_EQ(counts.runs, 2u);
  EXPECT_EQ(counts.fail, 1u);
  EXPECT_EQ(counts.flakes, 1u);
  EXPECT_EQ(counts.retries, 2u);
  EXPECT_EQ(counts.spared, 2u) << "seeds 2 and 3 of a";
  EXPECT_EQ(counts.missing, 5u) << "seeds 2 and 3 of b, and all of c";
  EXPECT_EQ(reports::verdict_of(picture), Verdict::fail);
}

TEST(NightPicture, DoesNotPassIfANamedScenarioAppliedNowhere) {
  Night night = night_of({told_result("a", 1, 1, Verdict::pass), told_result("b", 1, 1, Verdict::not_applicable)});
  night.header.cells = {told_cell("a", 1), told_cell("b", 1)};
  night.header.named_scenarios = {"a"};
  EXPECT_EQ(reports::verdict_of(picture_of(night)), Verdict::pass);
  night.header.named_scenarios = {"a", "b"};
  EXPECT_EQ(reports::verdict_of(picture_of(night)), Verdict::unknown);
}

TEST(NightPicture, SaysWhatIsNewSinceAnEarlierNight) {
  const Night before = night_of({told_result("a", 1, 1, Verdict::pass), told_result("b", 1, 1, Verdict::fail),
                                 told_result("b", 1, 2, Verdict::fail), told_result("c", 1, 1, Verdict::pass, 10)});
  const Night now = night_of({told_result("a", 1, 1, Verdict::fail), told_result("a", 1, 2, Verdict::fail),
                              told_result("b", 1, 1, Verdict::pass), told_result("c", 1, 1, Verdict::pass, 20)});
  const reports::NightPicture picture = picture_of(now, &before);
  ASSERT_EQ(picture.changes.size(), 3u);
  EXPECT_EQ(picture.changes[0].kind, NightChange::Kind::worse);
  EXPECT_EQ(picture.cells[picture.changes[0].cell].scenario, "a");
  EXPECT_EQ(picture.changes[1].kind, NightChange::Kind::slower);
  EXPECT_EQ(picture.changes[2].kind, NightChange::Kind::mended);
  EXPECT_TRUE(picture_of(now, &now).changes.empty()) << "beside itself nothing is new";
}

TEST(NightReports, HaveTablesThatFitAPhoneOrKeepTheirFirstColumn) {
  const std::string html =
      reports::night_html(picture_of(night_of({told_result("a", 1, 1, Verdict::fail), told_result("b", 1, 1, Verdict::pass)})));
  std::size_t count = 0;
  for (std::size_t at = html.find("<table"); at != std::string::npos; at = html.find("<table", at + 1), ++count) {
    const std::string tag = html.substr(at, html.find('>', at) - at);
    EXPECT_TRUE(tag.find("cards") != std::string::npos || tag.find("matrix") != std::string::npos) << tag;
  }
  EXPECT_GE(count, 3u);
}

TEST(NightReports, SayOfANightWithoutRunsWhatIsMissing) {
  const std::string summary = reports::night_summary(picture_of(night_of({})));
  EXPECT_TRUE(summary.starts_with("UNKNOWN  not run: a (v1.32.13, standalone, process, fast), seeds 1, 2")) << summary;
  EXPECT_TRUE(summary.ends_with("\n0 runs: 9 not run\n")) << summary;
}

TEST(NightPicture, NoLaterAttemptButAPassHidesAFailure) {
  for (const Verdict later : {Verdict::unknown, Verdict::not_applicable}) {
    EXPECT_EQ(reports::verdict_of(picture_of(night_of({told_result("a", 1, 1, Verdict::fail), told_result("a", 1, 2, later)}))),
              Verdict::fail);
  }
  EXPECT_EQ(picture_of(night_of({told_result("a", 1, 1, Verdict::fail), told_result("a", 1, 2, Verdict::fail),
                                 told_result("a", 1, 3, Verdict::pass)}))
                .cells[0]
                .verdict,
            Verdict::fail)
      << "there is one retry";
}

TEST(NightPicture, SparesNoSeedsOfACellThatPasses) {
  for (const RunResult& other : {told_result("a", 2, 1, Verdict::not_applicable), told_result("a", 1, 2, Verdict::fail)}) {
    const reports::NightCell cell = picture_of(night_of({told_result("a", 1, 1, Verdict::pass), other})).cells[0];
    EXPECT_TRUE(cell.spared.empty());
    EXPECT_EQ(cell.not_run.back(), 3u);
  }
}

TEST(NightPicture, SaysWhatChangedBesideTheVerdict) {
  using Lines = std::vector<std::string>;
  Night before = night_of({told_result("a", 1, 1, Verdict::pass)}), now = night_of({told_result("a", 1, 1, Verdict::fail)});
  before.header.matrix["scenario_sha256"] = now.header.matrix["scenario_sha256"] = {{"a", "1"}, {"b", "1"}};
  EXPECT_EQ(picture_of(now, &before).differences,
            Lines{"whether skidpad itself changed is unknown: one of the nights did not record its build"});
  before.header.programs = now.header.programs = {{"skidpad", {"1"}}, {"v1.32.13/kube-apiserver", {"1"}}};
  EXPECT_NE(reports::night_html(picture_of(now, &before)).find("scenarios, releases and skidpad itself are the same"), std::string::npos);
  now.header.matrix["scenario_sha256"]["b"] = "2";
  EXPECT_EQ(picture_of(now, &before).changes.at(0).beside, Lines()) << "another scenario";
  now.header.matrix["scenario_sha256"]["a"] = "2";
  now.header.programs = {{"skidpad", {"2"}}, {"v1.32.13/kube-apiserver", {"2"}}};
  EXPECT_EQ(picture_of(now, &before).changes.at(0).beside,
            (Lines{"the scenario was edited", "the release's binaries changed", "skidpad itself changed"}));
  for (Cell& cell : now.header.cells) cell.release = "v1.33.12";
  now.results.front().cell.release = "v1.33.12";
  const reports::NightPicture picture = picture_of(now, &before);
  EXPECT_EQ(picture.changes.at(0).kind, NightChange::Kind::worse);
  for (const auto report : {reports::night_summary, reports::night_html, reports::night_markdown}) {
    for (const char* said : {"the release was v1.32.13", "scenarios edited: a", "releases added: v1.33.12",
                             "releases no longer run: v1.32.13", "skidpad itself changed:"}) {
      EXPECT_NE(report(picture).find(said), std::string::npos) << said;
    }
  }
}

TEST(NightReports, PutFailuresFirst) {
  const Night before = night_of({told_result("a", 1, 1, Verdict::fail)});
  const reports::NightPicture picture = picture_of(
      night_of({told_result("a", 1, 1, Verdict::pass), told_result("b", 1, 1, Verdict::unknown), told_result("c", 1, 1, Verdict::fail)}),
      &before);
  const std::string html = reports::night_html(picture);
  EXPECT_EQ(html.find("id=\"failures\""), html.find("id=\"", html.find("<section")));
  for (const char* section : {"id=\"failures\"", "id=\"runs\""}) {
    EXPECT_EQ(html.find("./runs/c/", html.find(section)), html.find("./runs/", html.find(section))) << section;
  }
  EXPECT_NE(html.find("<tbody><tr data-verdict=\"fail\"><th scope=\"row\">c<"), std::string::npos);
  EXPECT_TRUE(reports::night_summary(picture).starts_with("FAIL     c "));
  EXPECT_LT(reports::night_markdown(picture).find("What did not pass"), reports::night_markdown(picture).find("New since"));
}

TEST(NightReports, NameEveryCellInTheAnnotationsThatGitHubShows) {
  for (const int count : {10, 11, 25}) {
    Night night = night_of({});
    night.header.cells.clear();
    for (int index = 0; index < 2 * count; ++index) {
      night.results.push_back(told_result("s" + std::to_string(index), 1, 1, index < count ? Verdict::fail : Verdict::unknown));
      night.header.cells.push_back(night.results.back().cell);
    }
    const std::string annotations = reports::night_annotations(picture_of(night));
    EXPECT_EQ(std::ranges::count(annotations.substr(0, annotations.find("::warning")), '\n'), 10);
    EXPECT_EQ(std::ranges::count(annotations, '\n'), 20);
    for (const Cell& cell : night.header.cells) EXPECT_NE(annotations.find(cell.scenario + " ("), std::string::npos) << cell.scenario;
  }
}

TEST(NightReports, KeepRecordedTextText) {
  const reports::NightPicture picture =
      picture_of(night_of({told_result("a", 1, 1, Verdict::fail), told_result("a", 1, 2, Verdict::fail)}));
  EXPECT_EQ(reports::night_html(picture).find("<b>lost"), std::string::npos);
  EXPECT_NE(reports::night_html(picture).find("&lt;b&gt;lost"), std::string::npos);
  const std::string markdown = reports::night_markdown(picture);
  EXPECT_EQ(markdown.find("<b>"), std::string::npos);
  EXPECT_EQ(markdown.find("@all"), std::string::npos) << "would call people";
  const std::string annotations = reports::night_annotations(picture);
  EXPECT_TRUE(annotations.starts_with("::error file=scenarios/a%2Cb%3Ac.yaml,line=1,title=")) << annotations;
  EXPECT_NE(annotations.find(",%0A100%25 of it"), std::string::npos) << annotations;
  EXPECT_EQ(std::count(annotations.begin(), annotations.end(), '\n'), 1) << "one line for each cell";
  const Json issues = Json::parse(reports::night_code_quality(picture));
  ASSERT_EQ(issues.size(), 1u);
  EXPECT_EQ(issues[0]["location"]["path"], "scenarios/a,b:c.yaml");
  EXPECT_NE(reports::night_junit(picture).find("failures=\"1\""), std::string::npos);
}

}  // namespace
}  // namespace skidpad::night
