// Bundled upgrade scenarios, planned for a cluster that kind would make.
#include <gtest/gtest.h>

#include "harness/runtime/joined.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/planning/run_plan.hpp"

namespace skidpad::scenario {
namespace {

struct RealUpgrade {
  std::string scenario;
  std::vector<std::string> images;
  std::string from, to;
  std::size_t control_planes = 3;
  bool is_disposable = true;
};

RunPlan plan_on_kind(const RealUpgrade& asked) {
  auto cluster = std::make_shared<cluster::ExistingCluster>();
  cluster->spec.etcd_count = cluster->spec.control_plane_count = asked.control_planes;
  cluster->spec.worker_count = 1;
  cluster->spec.timers = history::kubernetes();
  cluster->spec.provider_token = "token";
  cluster->workload_image = cluster->controller_image = "skidpad:1";
  cluster->touched_max = 4;
  cluster->makes_machines = true;
  cluster->is_disposable = asked.is_disposable;
  RunOptions options{.release = asked.from, .upgrade_to = asked.to, .existing = cluster};
  for (const std::string& image : asked.images) options.kubernetes_releases.push_back({.version = image});
  return plan_run(load_scenario(find_scenario(asked.scenario, SKIDPAD_SOURCE_DIR "/scenarios")), DriverName::kind, options);
}

/// The first release and each that is requested, or why the scenario does not apply.
std::string requested_releases(const RunPlan& plan) {
  std::vector<std::string> releases = {plan.release};
  for (const Fault& fault : plan.scenario.faults) {
    if (fault.settings.has("to")) releases.push_back(fault.settings.text("to"));
  }
  return plan.not_applicable.empty() ? runtime::joined(releases, " ") : plan.not_applicable;
}

TEST(FitReleases, ChoosesAmongNodeImagesOrSaysWhyNot) {
  const std::vector<std::string> two = {"v1.34.3", "v1.33.4"};
  const std::pair<RealUpgrade, std::string> cases[] = {
      {{"upgrade", two, "v1.33.1", "v1.34.3"}, "v1.33.1 v1.34.3"},
      {{"upgrade", two}, "v1.33.4 v1.34.3"},
      {{"upgrade", {"v1.34.3", "v1.32.8", "v1.33.4"}, "", "v1.34.3"}, "v1.33.4 v1.34.3"},
      {{"upgrade-and-back", two}, "v1.33.4 v1.34.3 v1.33.4"},
      {{"upgrade", {}, "v1.33.4", "never_ready"}, "v1.33.4 v1.34.0"},
      {{"upgrade-taken-back", two}, "v1.33.4 v1.35.0 v1.33.5 v1.34.3"},
      {{"upgrade-taken-back", {"v1.33.4", "v1.33.5"}}, "v1.33.4 v1.35.0 v1.33.6 v1.33.5"},
      {{"upgrade", two, "v1.34.3"}, "there is no node image for an upgrade from v1.34.3 to next_minor"},
      {{"upgrade", two, "v1.33.4", "next_patch"}, "there is no node image for an upgrade from v1.33.4 to next_patch"},
      {{"upgrade"}, "there is no node image to start"},
      {{"upgrade", two, "", "half_speed"}, "only skidpad's own API server"},
      {{"upgrade", two, "", "ends_at_start", 1}, "the only API server"},
      {{"upgrade-with-etcd", two}, "the scenario needs certain releases of etcd"},
      {{"upgrade-and-back", two, "", "", 3, false}, "the scenario is about the controller version_operator"},
  };
  for (const auto& [asked, expected] : cases) {
    EXPECT_EQ(requested_releases(plan_on_kind(asked)).substr(0, expected.size()), expected) << asked.scenario;
  }
}

TEST(FitReleases, NamesEachReleaseThatStandsInForAnother) {
  const RunPlan plan = plan_on_kind({"upgrade-taken-back", {"v1.33.4", "v1.34.3"}});
  EXPECT_EQ(std::ranges::count(plan.left_out, "release v1.32.15: v1.34.3 takes its place"), 1);
  EXPECT_EQ(plan.cluster.releases.size(), 3U);
}

TEST(FitReleases, RequiresTheRollbackOfABrokenRelease) {
  const RunPlan plan = plan_on_kind({"upgrade", {"v1.33.4"}, "", "ends_at_start"});
  ASSERT_EQ(plan.releases.size(), 1U);
  EXPECT_EQ(plan.releases.front().flaw, cluster::ReleaseFlaw::ends_at_start);
  EXPECT_EQ(std::ranges::count(plan.header.expectations.guarantees, "upgrade_taken_back"), 1);
}

}  // namespace
}  // namespace skidpad::scenario
