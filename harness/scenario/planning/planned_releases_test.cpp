// Which releases a run gets where its scenario leaves them open.
#include "harness/scenario/planning/planned_releases.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

Scenario upgrade_scenario() { return load_scenario(SKIDPAD_SOURCE_DIR "/scenarios/conformance/upgrade.yaml"); }

/// "FROM to TO", or why there is none.
std::string way_of(Scenario scenario, RunOptions options) {
  const RunPlan plan = plan_run(std::move(scenario), DriverName::process, std::move(options));
  if (!plan.not_applicable.empty()) return plan.not_applicable;
  return plan.cluster.release + " to " + plan.scenario.faults.back().settings.text("to");
}

RunOptions with_built(std::vector<std::string> versions) {
  RunOptions options;
  for (std::string& version : versions) options.kubernetes_releases.push_back({.version = std::move(version)});
  return options;
}

TEST(PlannedReleases, AreAnyThatOursCanStandFor) {
  EXPECT_EQ(way_of(upgrade_scenario(), {}), "v1.32.13 to v1.33.13");
  Scenario named = upgrade_scenario();
  named.topology.release = "v1.31.2";
  EXPECT_EQ(way_of(named, {}), "v1.31.2 to v1.32.13");
  RunOptions options;
  options.release = "v1.33.0";
  EXPECT_EQ(way_of(named, options), "v1.33.0 to v1.34.13") << "the command line wins";
  options.upgrade_to = "v1.33.4";
  EXPECT_EQ(way_of(named, options), "v1.33.0 to v1.33.4");
}

TEST(PlannedReleases, HaveTheFlawThatIsAskedFor) {
  RunOptions options;
  options.upgrade_to = "leaks_memory";
  const RunPlan plan = plan_run(upgrade_scenario(), DriverName::sim, options);
  ASSERT_EQ(plan.releases.size(), 1U);
  EXPECT_EQ(plan.releases.front().version, "v1.33.13") << "the scenario's own";
  EXPECT_EQ(plan.releases.front().flaw, cluster::ReleaseFlaw::leaks_memory);
  EXPECT_EQ(plan.scenario.faults.back().settings.text("to"), "v1.33.13");
  options.upgrade_to = "next_patch";
  EXPECT_EQ(way_of(upgrade_scenario(), options), "v1.32.13 to v1.32.14");
}

TEST(PlannedReleases, OfferNoVersionBothWithAndWithoutAFlaw) {
  Scenario flawed = upgrade_scenario();
  flawed.releases.front().flaw = cluster::ReleaseFlaw::newer_storage;
  flawed.faults.back().settings.set("to", std::string("newer_storage"));
  RunOptions options;
  options.upgrade_to = "v1.33.13";
  const RunPlan plan = plan_run(flawed, DriverName::sim, options);
  ASSERT_EQ(plan.releases.size(), 1U);
  EXPECT_EQ(plan.releases.front().flaw, cluster::ReleaseFlaw::newer_storage);
}

TEST(PlannedReleases, AreThoseThatOthersBuiltWhereTheirsRun) {
  EXPECT_EQ(way_of(upgrade_scenario(), with_built({"v1.32.13", "v1.33.2", "v1.33.12", "v1.34.9"})), "v1.32.13 to v1.33.12");
  EXPECT_NE(way_of(upgrade_scenario(), with_built({"v1.32.13", "v1.34.9"})).find("no release of the next minor version"),
            std::string::npos);
  Scenario flawed = upgrade_scenario();
  flawed.releases.front().flaw = cluster::ReleaseFlaw::never_ready;
  flawed.faults.back().settings.set("to", std::string("never_ready"));
  EXPECT_NE(way_of(flawed, with_built({"v1.32.13", "v1.33.12"})).find("skidpad's own programs"), std::string::npos);
  EXPECT_EQ(way_of(flawed, {}), "v1.32.13 to v1.33.13");
}

TEST(PlannedReleases, GoBackToTheFirst) {
  Scenario scenario = upgrade_scenario();
  Fault back = scenario.faults.back();
  back.settings.set("to", std::string("previous"));
  scenario.faults.push_back(back);
  EXPECT_EQ(way_of(std::move(scenario), {}), "v1.32.13 to v1.32.13");
}

}  // namespace
}  // namespace skidpad::scenario
