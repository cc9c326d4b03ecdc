#include "harness/night/run_set.hpp"

#include <gtest/gtest.h>

#include <filesystem>
#include <fstream>

#include "harness/night/night_folder.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night::run_set_test {
namespace {

class RunSets : public ::testing::Test {
 protected:
  void SetUp() override { ASSERT_NE(::mkdtemp(root_.data()), nullptr); }
  void TearDown() override { std::filesystem::remove_all(root_); }

  std::string at(const std::string& directory) const { return root_ + "/" + directory; }

  void write_result(const std::string& directory, const std::string& downtime = "3") const {
    std::filesystem::create_directories(at(directory));
    std::ofstream(at(directory) + "/result.json")
        << "\xef\xbb\xbf" << R"({"scenario": "loss", "driver": "sim", "seed": 1, "verdict": "fail", "recovery_seconds": 12,
        "floor": {"shortest_seconds": 10}, "probes": [{"probe": "api", "downtime_seconds": )"
        << downtime << "}]}\r\n";
  }

  std::string error_of(const std::string& directory) const {
    try {
      read_run_sets({at(directory)});
    } catch (const UsageError& error) {
      return error.what();
    }
    return "";
  }

 private:
  std::string root_ = ::testing::TempDir() + "skidpad-run-sets-XXXXXX";
};

TEST_F(RunSets, AreSingleRunsOrDirectoriesOfRuns) {
  write_result("sim/one");
  write_result("kind/one");
  const auto sets = read_run_sets({at("sim/"), at("sim/one"), at("kind/one")});
  EXPECT_EQ(sets[0].name, "sim");
  EXPECT_EQ(sets[1].name, at("sim/one"));
  for (const RunSet& set : sets) {
    const MeasuredRun run = set.runs.at("loss").value_or(MeasuredRun());
    EXPECT_EQ(run.verdict, check::Verdict::fail);
    EXPECT_EQ(run.recovery_seconds, 12);
    EXPECT_EQ(run.floor_seconds, 10);
    EXPECT_EQ(run.downtime_seconds.at("api"), 3);
  }
}

TEST_F(RunSets, KnowWhatAStoppedNightLeftOut) {
  write_result("kind/loss");
  const Cell loss{"loss", "kind"}, misfit{"misfit", "kind"}, late{"late", "kind"};
  write_header(at("kind"), {.name = "lab",
                            .started_at = "2025-01-01T00:00:00Z",
                            .skidpad_version = "0.1.0",
                            .matrix = Json::object(),
                            .cells = {loss, misfit, late}});
  ResultWriter writer(at("kind"));
  writer.add({.cell = misfit, .verdict = check::Verdict::not_applicable});
  writer.add({.cell = loss, .verdict = check::Verdict::fail, .directory = "loss"});
  const auto runs = read_run_sets({at("kind")}).front().runs;
  EXPECT_EQ(runs.at("loss").value_or(MeasuredRun()).floor_seconds, 10);
  EXPECT_EQ(runs.at("misfit").value_or(MeasuredRun()).verdict, check::Verdict::not_applicable);
  EXPECT_FALSE(runs.at("late"));
}

TEST_F(RunSets, RefuseWhatCannotBeCompared) {
  EXPECT_TRUE(error_of("").starts_with("directory: none has a run"));
  EXPECT_TRUE(error_of("absent").starts_with(at("absent: No such")));
  write_result("twice/one");
  write_result("twice/two");
  EXPECT_TRUE(error_of("twice").starts_with(at("twice: has several runs of loss")));
  write_result("negative", "-1");
  EXPECT_TRUE(error_of("negative").starts_with(at("negative/result.json: downtime_seconds:")));
  write_result("broken", "[");
  EXPECT_TRUE(error_of("broken").starts_with(at("broken/result.json:")));
}

}  // namespace
}  // namespace skidpad::night::run_set_test
