#include <gtest/gtest.h>

#include "harness/night/night_plan.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::night {
namespace {

using scenario::DriverName;

std::string error_of(const std::string& text) {
  try {
    (void)parse_matrix(text, "nightly.yaml");
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

TEST(MatrixFile, ReadsHoweverItWasSaved) {
  const Matrix clean =
      parse_matrix("scenarios: [node-loss]\ndrivers: [sim]\nseeds: [1, 2, 3]\nstop_early: true\nretries: 2\n", "nightly.yaml");
  EXPECT_EQ(clean.seeds, (std::vector<std::uint32_t>{1, 2, 3}));
  for (const char* text : {"\xEF\xBB\xBFscenarios: [node-loss]\r\ndrivers: [sim]\r\nseeds: 1-3\r\nstop_early: True\r\nretries: 2\r\n",
                           "Scenarios: node-loss\nDrivers: Sim\nseeds: [1, 2-3]\nstopEarly: yes\nretries: \"2\"\n",
                           "scenarios: node-loss\nseeds: 1..3\nretries: 2\n"}) {
    EXPECT_TRUE(parse_matrix(text, "nightly.yaml") == clean) << text;
  }
}

TEST(MatrixFile, SaysOnceWhereItIsWrong) {
  struct Case {
    const char* text;
    const char* error;
  };
  const Case cases[] = {
      {"", "nightly.yaml:1:1: document: is empty; expected a matrix"},
      {"seeds: 1-3\n", "nightly.yaml:1:1: scenarios: is missing; expected a list"},
      {"scenarios: node-loss\nsedes: 1-3\n", "nightly.yaml:2:1: sedes: is not a key here, did you mean \"seeds\"?"},
      {"scenarios: node-loss\nseeds: 20\n",
       "nightly.yaml:2:8: seeds: \"20\" could be one seed, or so many of them; expected a span such as 1-20"},
      {"scenarios: node-loss\nseeds: [1, 9-3]\n", "nightly.yaml:2:12: seeds[1]: \"9-3\" goes backwards"},
      {"scenarios: node-loss\nseeds: 1-999999\n", "nightly.yaml:2:8: seeds[0]: \"1-999999\" is too many"},
      {"scenarios: node-loss\nreleases: [v1.32.13, 1.33]\n", "nightly.yaml:2:22: releases[1]: \"1.33\" is a bare number"},
      {"scenarios: node-loss\ndrivers: [sim, procces]\n",
       "nightly.yaml:2:16: drivers[1]: \"procces\" is unknown, did you mean \"process\"?"},
      {"scenarios: node-loss\ntopologies: [standalone, {type: standalone, workers: 2}]\n",
       "nightly.yaml:2:26: topologies[1]: has the name \"standalone\", which another has"},
      {"scenarios: node-loss\nseeds: 1-3\nexclude: [{seeds: 4}]\n", "nightly.yaml:3:19: exclude[0].seeds[0]: \"4\" is not in this matrix"},
      {"scenarios: node-loss\nseeds: 1-3\nexclude: [{seeds: [4]}]\n",
       "nightly.yaml:3:20: exclude[0].seeds[0]: \"4\" is not in this matrix"},
      {"scenarios: node-loss\nexclude: [{reason: slow}]\n", "nightly.yaml:2:11: exclude[0]: names nothing, and would leave out everything"},
  };
  for (const Case& one : cases) EXPECT_TRUE(error_of(one.text).starts_with(one.error)) << one.text << "\nsays " << error_of(one.text);
}

TEST(NightPlan, TheClusterOfAMatrixTakesThePlaceOfTheScenariosOwn) {
  scenario::Scenario scenario;
  scenario.name = "any";
  scenario.topology = {scenario::TopologyType::overlapping_planes, 3, 3, 5};
  const Variant own = variant_on(scenario, MatrixTopology{});
  EXPECT_TRUE(own.is_own);
  const Variant same = variant_on(scenario, MatrixTopology{.type = "overlapping-planes"});
  EXPECT_TRUE(same.is_own) << "a scenario that has this topology keeps its counts";
  const Variant separated = variant_on(scenario, MatrixTopology{.type = "separated-planes", .workers = 9});
  EXPECT_FALSE(separated.is_own);
  EXPECT_EQ(separated.scenario.topology.workers, 9u);
  EXPECT_EQ(separated.scenario.topology.control_plane, 2u);
}

TEST(NightPlan, SaysWhatASingleNodeCannotShow) {
  for (const char* name : {"worker-partition", "node-loss"}) {
    const scenario::Scenario scenario = scenario::load_scenario(scenario::find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"));
    EXPECT_NE(variant_on(scenario, MatrixTopology{.type = "standalone"}).misfit, "") << name;
    EXPECT_EQ(variant_on(scenario, MatrixTopology{.type = "separated-planes"}).misfit, "") << name;
  }
}

TEST(Shards, HoldEachCellOnceAndForGood) {
  std::vector<int> sizes(8);
  for (std::uint64_t seed = 1; seed <= 400; ++seed) {
    const Cell cell{"node-loss", "sim", "v1.32.13", "standalone", "fast", seed};
    int holders = 0;
    for (std::uint32_t index = 1; index <= 8; ++index) {
      if (!Shard{index, 8}.has(cell)) continue;
      ++holders;
      ++sizes[index - 1];
    }
    EXPECT_EQ(holders, 1);
  }
  EXPECT_GT(*std::min_element(sizes.begin(), sizes.end()), 25);
  // Another release of skidpad must find the same: parts that were made by both would overlap, or leave gaps.
  EXPECT_TRUE((Shard{1, 8}.has({"node-loss", "sim", "v1.32.13", "standalone", "fast", 7})));
  for (const char* text : {"", "2", "0/8", "9/8", "2/", "/8", "2/8/9", "-1/8", "1/99999999999"}) {
    EXPECT_THROW(parse_shard(text), UsageError) << text;
  }
  EXPECT_EQ(parse_shard("2/8"), (Shard{2, 8}));
}

}  // namespace
}  // namespace skidpad::night
