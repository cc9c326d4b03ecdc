#include "harness/night/night_plan.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::night {
namespace {

/// The scenario and topology of each run, or the error.
std::string runs_of_matrix(const std::string& text) {
  const scenario::ScenarioFolder folder;
  try {
    std::string runs;
    for (const WantedCell& wanted : read_night_plan(folder.write("own/night.yaml", text), folder.path("bundled")).cells) {
      runs += wanted.cell.scenario + "@" + wanted.cell.topology + " ";
    }
    return runs;
  } catch (const UsageError& error) {
    return error.what();
  }
}

TEST(NightPlan, ExcludesScenariosHoweverTheyAreSpelled) {
  for (const std::string word : {"mine", "mine.yaml", "./mine.yaml", "../own/mine.yaml"}) {
    EXPECT_EQ(runs_of_matrix("scenarios: [first, ./mine.yaml]\nexclude: [{scenarios: " + word + "}]\n"), "first@standalone ") << word;
  }
  EXPECT_EQ(runs_of_matrix("scenarios: [conformance, first, ./mine.yaml]\nexclude: [{scenarios: conformance}]\n"), "mine@standalone ");
}

TEST(NightPlan, StillKnowsScenariosThatLeftTheProfile) {
  EXPECT_EQ(runs_of_matrix("scenarios: ../bundled/conformance/moved.yaml\n"), "moved@standalone ");
  EXPECT_EQ(runs_of_matrix("scenarios: conformance\nexclude: [{scenarios: moved}]\n"), runs_of_matrix("scenarios: conformance\n"));
}

TEST(NightPlan, TakesTheControllersTestsOnlyWithTheProfile) {
  EXPECT_NE(runs_of_matrix("scenarios: conformance\ncontroller_tests: true\n").find("moved@"), std::string::npos);
  EXPECT_NE(runs_of_matrix("scenarios: first\ncontroller_tests: true\n").find("is about the group conformance"), std::string::npos);
}

TEST(NightPlan, FitsADefaultBlastRadiusToEachTopologyButNotToARemoteCluster) {
  const scenario::ScenarioFolder folder;
  folder.write("own/Power Cut", "faults: [{kind: power_off, target: all_nodes, duration: 10s}]");
  const auto plan_with = [&](const std::string& keys) {
    return read_night_plan(folder.write("own/night.yaml", "scenarios: Power Cut\n" + keys), folder.path("bundled"));
  };
  EXPECT_EQ(plan_with("topologies: [standalone]").variants.at(0).at(0).misfit, "");
  try {
    plan_with("drivers: [remote]\ninventory: lab.yaml\nallow_clusters: [lab]");
    ADD_FAILURE();
  } catch (const UsageError& refused) {
    EXPECT_NE(std::string(refused.what()).find("blast_radius: is missing"), std::string::npos) << refused.what();
  }
}

TEST(NightPlan, RunsAScenarioOnceOnItsOwnTopology) {
  EXPECT_EQ(runs_of_matrix("scenarios: first\ntopologies: [own, standalone]\n"), "first@standalone ");
  EXPECT_EQ(runs_of_matrix("scenarios: first\ntopologies: [own, separated-planes]\nexclude: [{topologies: own}]\n"),
            "first@separated-planes ");
}

TEST(NightPlan, RefusesWhatAppliesToNothing) {
  const std::pair<std::string, std::string> cases[] = {
      {"exclude: [{scenarios: [first, secnod]}]\n",
       "night.yaml:2:31: exclude[0].scenarios[1]: \"secnod\" is not in this matrix, did you mean \"second\"?"},
      {"exclude: [{scenarios: [first, regression]}]\n", "exclude[0].scenarios[1]: \"regression\" is not in this matrix"},
      {"exclude: [{scenarios: first, releases: [v1.32.13, v1.30.1]}]\n", "exclude[0].releases[1]: \"v1.30.1\" is not in this matrix"},
      {"exclude: [{scenarios: first, drivers: [sim, process]}]\n", "exclude[0].drivers[1]: \"process\" is not in this matrix"},
      {"exclude: [{scenarios: first, topologies: [standalone, big]}]\n", "exclude[0].topologies[1]: \"big\" is not in this matrix"},
      {"exclude: [{scenarios: first, profiles: [kubernetes, fast]}]\n", "exclude[0].profiles[1]: \"fast\" is not in this matrix"},
      {"exclude: [{scenarios: first, seeds: [1, 2]}]\n", "exclude[0].seeds[1]: \"2\" is not in this matrix"},
      {"assets: builds\n", "night.yaml:2:9: assets: is for driver process, and applies to no run"},
      {"inventory: lab.yaml\n", "inventory: is for driver remote"},
      {"allow_clusters: lab\n", "allow_clusters: is for driver remote"},
      {"workload_image: web\n", "workload_image: is for driver kind or remote"},
      {"topologies: [own, {name: standalone, type: separated-planes}]\n",
       "topologies[1]: has the name \"standalone\", as has the own topology of first"},
  };
  for (const auto& [more, error] : cases) {
    const std::string said = runs_of_matrix("scenarios: [first, second]\n" + more);
    EXPECT_NE(said.find(error), std::string::npos) << more << said;
  }
}

}  // namespace
}  // namespace skidpad::night
