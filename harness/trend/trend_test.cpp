// From the files of nights to series, flakes and moves; and what bad files are told.
#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/runtime/usage_error.hpp"
#include "harness/trend/trend.hpp"

namespace skidpad::trend {
namespace {

namespace fs = std::filesystem;

class Folder {
 public:
  Folder() {
    char name[] = "/tmp/skidpad-trend-XXXXXX";
    path_ = ::mkdtemp(name);
  }
  ~Folder() { fs::remove_all(path_); }
  Folder(const Folder&) = delete;
  std::string path(const std::string& below = "") const { return below.empty() ? path_ : path_ + "/" + below; }
  void write(const std::string& name, const std::string& bytes) const {
    fs::create_directories(fs::path(path(name)).parent_path());
    std::ofstream(path(name), std::ios::binary) << bytes;
  }
  void night(const std::string& name, const std::string& started_at, const std::string& results) const {
    write(name + "/night.json", R"({"format": "skidpad-night", "format_version": 1, "started_at": ")" + started_at +
                                    R"(", "skidpad_version": "0.1.0", "matrix": {}, "cells": 3})");
    write(name + "/results.jsonl", results);
  }

 private:
  std::string path_;
};

std::string line(const std::string& verdict, int seed = 1, int attempt = 1, const std::string& recovery = "3.5",
                 const std::string& release = "v1.33.1") {
  return R"({"scenario":"node-loss","driver":"process","release":")" + release + R"(","topology":"standalone","profile":"fast","seed":)" +
         std::to_string(seed) + R"(,"attempt":)" + std::to_string(attempt) + R"(,"verdict":")" + verdict + R"(","recovery_seconds":)" +
         recovery + R"(,"recovery_limit_seconds":null,"failed":)" + (verdict == "fail" ? R"(["recovery_within_limit"])" : "[]") +
         R"(,"reason":null,"directory":"runs/x","later":{"a":1}})" + "\n";
}

std::string error_of(const std::vector<std::string>& directories) {
  std::vector<std::string> notes;
  try {
    read_nights(directories, notes);
  } catch (const UsageError& error) {
    return error.what();
  }
  return "no error";
}

TEST(Nights, OfSeveralMachinesAreOne) {
  const Folder folder;
  const auto part = [&folder](const std::string& name, const std::string& started_at, const std::string& shard, int seed) {
    folder.write(name + "/night.json", R"({"format": "skidpad-night", "format_version": 1, "started_at": ")" + started_at +
                                           R"(", "skidpad_version": "0.1.0", "matrix": {"seeds": "1-2"}, "shard": ")" + shard + "\"}");
    folder.write(name + "/results.jsonl", line("pass", seed));
  };
  part("monday-1", "2026-12-07T01:00:00Z", "1/2", 1);
  part("monday-2", "2026-12-07T01:05:00Z", "2/2", 2);
  part("tuesday-2", "2026-12-08T01:00:00Z", "2/2", 2);  // the first machine was away
  part("wednesday-1", "2026-12-09T01:00:00Z", "1/2", 1);
  part("wednesday-again", "2026-12-09T02:00:00Z", "1/2", 1);
  std::vector<std::string> notes;
  std::vector<std::size_t> counts;
  for (const Night& night : read_nights({folder.path()}, notes)) counts.push_back(night.results.size());
  EXPECT_EQ(counts, (std::vector<std::size_t>{2, 1, 1, 1}));
}

TEST(Nights, AreReadInOrderOfTimeFromTheirFolderOrOneByOne) {
  const Folder folder;
  folder.night("b", "2026-12-02T01:00:00Z", line("pass"));
  folder.night("a", "2026-12-03T01:00:00Z", line("fail") + line("pass").substr(0, 40));  // cut off by a kill
  folder.night("c", "2026-12-03T13:30:00Z", "\xEF\xBB\xBF" + line("pass").substr(0, line("pass").size() - 1) + "\r\n");
  folder.write("notes/readme.txt", "x");
  std::vector<std::string> notes;
  const std::vector<Night> nights = read_nights({folder.path()}, notes);
  ASSERT_EQ(nights.size(), 3u);
  EXPECT_EQ(nights[0].name, "2026-12-02");
  EXPECT_EQ(nights[1].name, "2026-12-03 01:00");
  EXPECT_EQ(nights[2].name, "2026-12-03 13:30");
  EXPECT_EQ(nights[1].results.size(), 1u);
  EXPECT_EQ(nights[2].results.size(), 1u);
  EXPECT_EQ(nights[1].results[0].directory, folder.path("a") + "/runs/x");
  EXPECT_EQ(notes.size(), 1u);
  EXPECT_EQ(read_nights({folder.path("c"), folder.path("b")}, notes).front().name, "2026-12-02");
}

TEST(Nights, AreFoundBesideSingleRunsAndCountOnlyWithResults) {
  const Folder folder;
  folder.night("a", "2026-12-02T01:00:00Z", line("fail"));
  folder.night("killed", "2026-12-03T01:00:00Z", "");
  folder.write("run1/result.json", "{}");
  std::vector<std::string> notes;
  const std::vector<Night> nights = read_nights({folder.path()}, notes);
  ASSERT_EQ(nights.size(), 1u);
  EXPECT_EQ(nights[0].name, "2026-12-02") << "the newest that says something";
  EXPECT_EQ(notes.size(), 2u);
}

TEST(Nights, AreMadeOfRunDirectoriesByDay) {
  const Folder folder;
  for (const char* day : {"01", "02", "02"}) {
    static int number = 0;
    const std::string run = "run" + std::to_string(++number);
    folder.write(run + "/run.json", std::string(R"({"started_at": "2026-12-)") + day + R"(T10:00:00Z"})");
    folder.write(
        run + "/result.json",
        R"({"verdict": "fail", "scenario": "s", "driver": "process", "seed": 4, "recovery_seconds": 2, "versions": {"kubernetes": "v1.32.13"}, "topology": {"type": "standalone"},
      "timers": {"profile": "fast"}, "guarantees": [{"name": "a", "verdict": "pass"}, {"name": "b", "verdict": "fail"}]})");
  }
  std::vector<std::string> notes;
  const std::vector<Night> nights = read_nights({folder.path()}, notes);
  ASSERT_EQ(nights.size(), 2u);
  ASSERT_EQ(nights[1].results.size(), 2u);
  EXPECT_EQ(nights[1].results[1].attempt, 2);
  EXPECT_EQ(nights[1].results[1].release, "v1.32.13");
  EXPECT_EQ(nights[1].results[1].failed, std::vector<std::string>{"b"});
}

TEST(Nights, ThatCannotBeReadAreOneErrorWithItsPlace) {
  const Folder folder;
  folder.night("n", "2026-12-02T01:00:00Z", line("pass") + line("passed"));
  EXPECT_EQ(error_of({folder.path("n")}),
            folder.path("n") + "/results.jsonl:2: verdict: is missing or unknown; expected pass, fail, unknown or not_applicable");
  folder.night("n", "2026-12-02T01:00:00Z", "{\"scenario\":\n" + line("pass"));
  EXPECT_TRUE(error_of({folder.path("n")}).starts_with(folder.path("n") + "/results.jsonl:1: line: ")) << error_of({folder.path("n")});
  folder.night("n", "2026-12-02T01:00:00Z", line("pass", 1, 1, "\"fast\""));
  EXPECT_NE(error_of({folder.path("n")}).find(":1: recovery_seconds: is not a time; expected seconds"), std::string::npos);
  folder.night("n", "yesterday", "");
  EXPECT_NE(error_of({folder.path("n")}).find("night.json: started_at: \"yesterday\" is not a time"), std::string::npos);
  folder.write("n/night.json", R"({"format": "skidpad-night", "format_version": 2})");
  EXPECT_NE(error_of({folder.path("n")}).find("format_version: is 2; expected 1"), std::string::npos);
  folder.write("empty/x", "");
  EXPECT_NE(error_of({folder.path("empty")}).find("holds neither a night nor runs"), std::string::npos);
  EXPECT_NE(error_of({folder.path("none")}).find("no such folder"), std::string::npos);
}

Trend trend_of(const std::vector<std::string>& results) {
  std::vector<Night> nights;
  for (const std::string& text : results) {
    Night night;
    night.name = std::to_string(nights.size() + 1);
    night.results = history::decode_night_results(text, "f");
    nights.push_back(std::move(night));
  }
  return make_trend(std::move(nights));
}

TEST(Series, CountCellsNotAttempts) {
  const Trend trend = trend_of({line("fail", 1, 1) + line("pass", 1, 2, "4.5") + line("pass", 2) + line("fail", 3, 1) + line("fail", 3, 2) +
                                line("not_applicable", 4) + line("pass", 1, 1, "1", "v1.34.0")});
  ASSERT_EQ(trend.series.size(), 2u);
  const SeriesNight& night = trend.series[0].nights.at(0);
  EXPECT_EQ(night.cells, 3u);
  EXPECT_EQ(night.passed, 2u);
  EXPECT_EQ(night.flakes, 1u);
  EXPECT_EQ(night.runs, 5u);
  EXPECT_EQ(night.recovery_seconds, 3.5);
  EXPECT_EQ(night.failed, std::vector<std::string>{"recovery_within_limit"});
  EXPECT_TRUE(trend.series[0].failing_since);
  EXPECT_FALSE(trend.series[1].has_news());
}

TEST(Series, SayOnWhichNightEachNumberMovedThoughNightsAreMissing) {
  std::vector<std::string> results;
  for (int night = 0; night < 24; ++night) {
    if (night == 5 || night == 16) {
      results.push_back("");
      continue;
    }
    const bool is_late = night >= 15;
    results.push_back(line(night >= 18 ? "fail" : "pass", 1, 1, std::to_string((is_late ? 5.0 : 3.0) + 0.01 * (night * 7 % 5))) +
                      line(night >= 18 ? "fail" : "pass", 2, 1, is_late ? "5" : "3"));
  }
  const Trend trend = trend_of(results);
  ASSERT_EQ(trend.series.size(), 1u);
  const Series& series = trend.series[0];
  EXPECT_EQ(series.nights.size(), 22u);
  ASSERT_EQ(series.moves.size(), 2u);
  EXPECT_EQ(series.moves[0].number, Number::recovery);
  EXPECT_EQ(series.moves[0].night, 15u);
  EXPECT_TRUE(series.moves[0].is_worse());
  EXPECT_NEAR(series.moves[0].after - series.moves[0].before, 2, 0.05);
  EXPECT_EQ(series.moves[1].number, Number::passes);
  EXPECT_EQ(series.moves[1].night, 18u);
  EXPECT_TRUE(series.moves[1].is_worse());
  EXPECT_EQ(series.failing_since, 18u);
}

}  // namespace
}  // namespace skidpad::trend
