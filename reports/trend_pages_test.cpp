// The trend as table, page, data and metrics; the dashboard and the alerts against the metrics there are.
#include <gtest/gtest.h>

#include <fstream>
#include <regex>
#include <set>

#include "harness/runtime/json.hpp"
#include "reports/run_pages.hpp"
#include "reports/trend.hpp"

namespace skidpad::reports {
namespace {

constexpr std::string_view hostile = "<script>alert('x')</script>\"\\\n";

/// Twenty nights; from the 13th on it takes two seconds more, and from the 18th on it fails.
trend::Trend sample_trend(std::string_view scenario = "node-loss") {
  std::vector<trend::Night> nights;
  for (int i = 0; i < 20; ++i) {
    trend::Night night;
    night.name = "2026-12-" + std::to_string(10 + i);
    night.begun = runtime::WallTime(std::chrono::hours(24 * (20'000 + i)));
    trend::Result result;
    result.scenario = scenario;
    result.driver = "process";
    result.release = "v1.33.1";
    result.recovery_seconds = (i < 12 ? 3.0 : 5.0) + 0.01 * (i % 3);
    result.verdict = i < 17 ? "pass" : "fail";
    if (i >= 17) result.failed = {std::string(scenario)};
    result.directory = "night" + std::to_string(i) + "/run";
    night.results.push_back(std::move(result));
    nights.push_back(std::move(night));
  }
  return trend::make_trend(std::move(nights));
}

std::string no_link(const std::string&) { return ""; }

TEST(TrendText, NamesTheNightAndTheSizeOfAChange) {
  const std::string text = trend_text(sample_trend());
  EXPECT_NE(text.find("worse  since 2026-12-22: recovery 3.01 s to 5.01 s (+2 s, +66.4 %)"), std::string::npos) << text;
  EXPECT_NE(text.find("fails  since 2026-12-27: 1 of 1 in the last night"), std::string::npos) << text;
  EXPECT_NE(text.find("20 nights, 2026-12-10 to 2026-12-29; 0 of 1 series without"), std::string::npos) << text;
}

TEST(TrendJson, HoldsTheSame) {
  const auto json = runtime::parse_json(trend_json(sample_trend()));
  ASSERT_TRUE(json);
  const Json& series = json.value()["series"][0];
  EXPECT_EQ(series["nights"].size(), 20u);
  EXPECT_EQ(series["moves"][0]["night"], "2026-12-22");
  EXPECT_EQ(series["moves"][0]["number"], "recovery");
  EXPECT_EQ(series["failing_since"], "2026-12-27");
}

TEST(TrendPage, KeepsTextText) {
  const trend::Trend trend = sample_trend(hostile);
  const std::string html = trend_html(trend, [](const std::string& directory) { return "/" + directory + "\"><b>"; });
  EXPECT_EQ(html.find("<script"), std::string::npos);
  EXPECT_EQ(html.find("<b>\""), std::string::npos);
  EXPECT_NE(html.find("&lt;script&gt;"), std::string::npos);
  RunList list;
  list.folder = hostile;
  list.runs.push_back(
      {std::string(hostile), std::string(hostile), std::string(hostile), std::string(hostile), 1, {}, std::string(hostile), false, "", {}});
  EXPECT_EQ(run_list_html(list).find("<script>alert"), std::string::npos);
  EXPECT_EQ(file_list_html(std::string(hostile), {{std::string(hostile), 1}}).find("<script>alert"), std::string::npos);
  EXPECT_EQ(trend_text(trend).find("\"\\\n"), std::string::npos);
}

TEST(TrendPage, OfNothingAndOfOneNight) {
  EXPECT_NE(trend_html(trend::Trend{}, no_link).find("No nights"), std::string::npos);
  trend::Trend whole = sample_trend();
  EXPECT_NE(trend_html(trend::make_trend({whole.nights.front()}), no_link).find("Night of 2026-12-10"), std::string::npos);
}

TEST(TrendPage, IsNotGreenWhileTheNewestNightLacksAPart) {
  trend::Trend trend = trend::make_trend({sample_trend().nights.front()});
  ASSERT_NE(trend_html(trend, no_link).find("class=\"top pass\""), std::string::npos);
  trend.nights.back().missing = {"part 2/2 is missing"};
  EXPECT_NE(trend_html(trend, no_link).find("class=\"top unknown\""), std::string::npos);
  for (const std::string& text : {trend_html(trend, no_link), trend_text(trend), trend_json(trend)}) {
    EXPECT_NE(text.find("part 2/2 is missing"), std::string::npos) << text;
  }
  EXPECT_NE(trend_metrics(trend).find("\nskidpad_night_incomplete 1\n"), std::string::npos);
}

TEST(RunList, PutsFailuresFirstHoweverManyRunsPassedSince) {
  RunList list;
  list.nights.push_back({.name = "night"});
  list.runs.assign(400, {.path = "new", .verdict = "pass"});
  list.runs.push_back({.path = "open", .verdict = "unknown"});
  list.runs.push_back({.path = "bad", .verdict = "fail"});
  const std::string html = run_list_html(list);
  EXPECT_LT(html.find("/runs/bad/"), html.find("/runs/open/"));
  EXPECT_LT(html.find("/runs/open/"), html.find("<h2>Nights"));
  EXPECT_LT(html.find("<h2>Nights"), html.find("/runs/new/"));
}

TEST(TrendMetrics, AreLinesThatPrometheusReads) {
  const std::regex sample(R"re(skidpad_[a-z_]+(\{[a-z]+="([^"\\\n]|\\.)*"(,[a-z]+="([^"\\\n]|\\.)*")*\})? [0-9.]+)re"),
      comment("# (TYPE skidpad_[a-z_]+ gauge|HELP skidpad_[a-z_]+ [^\n]+)");
  for (const std::string_view scenario : {std::string_view("node-loss"), hostile}) {
    std::istringstream lines(trend_metrics(sample_trend(scenario)));
    int samples = 0;
    for (std::string line; std::getline(lines, line);) {
      const bool is_sample = std::regex_match(line, sample);
      samples += is_sample ? 1 : 0;
      EXPECT_TRUE(is_sample || std::regex_match(line, comment)) << line;
    }
    EXPECT_EQ(samples, 8);
  }
  EXPECT_NE(trend_metrics(sample_trend()).find("number=\"recovery\",direction=\"worse\"} 7\n"), std::string::npos)
      << trend_metrics(sample_trend());
}

std::set<std::string> names_in(const std::string& text) {
  std::set<std::string> names;
  const std::regex name("skidpad_[a-z_]+");
  for (std::sregex_iterator at(text.begin(), text.end(), name), end; at != end; ++at) names.insert(at->str());
  return names;
}

std::string file_text(const std::string& name) {
  std::ifstream file(SKIDPAD_SOURCE_DIR "/reports/" + name);
  return {std::istreambuf_iterator<char>(file), {}};
}

TEST(Dashboard, AndAlertsAskForMetricsThatThereAre) {
  std::set<std::string> known{"skidpad_runs"};  // of `skidpad serve`
  for (const MetricFamily& family : trend_metric_families) known.emplace(family.name);
  const std::string dashboard = file_text("grafana-dashboard.json"), alerts = file_text("prometheus-alerts.yaml");
  EXPECT_TRUE(runtime::parse_json(dashboard));
  EXPECT_EQ(names_in(dashboard), known);
  const std::set<std::string> in_alerts = names_in(alerts);
  EXPECT_GE(in_alerts.size(), 4u);
  for (const std::string& name : in_alerts) EXPECT_TRUE(known.contains(name)) << name;
  // Each label that they choose by is one that the metrics have.
  const std::string metrics = trend_metrics(sample_trend());
  const std::regex label(R"re(([a-z]+)=~?\\?")re");
  for (const std::string& text : {dashboard, alerts}) {
    for (std::sregex_iterator at(text.begin(), text.end(), label), end; at != end; ++at) {
      EXPECT_TRUE((*at)[1] == "state" || metrics.find((*at)[1].str() + "=\"") != std::string::npos) << at->str();
    }
  }
}

}  // namespace
}  // namespace skidpad::reports
