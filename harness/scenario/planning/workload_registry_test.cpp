#include "harness/scenario/planning/workload_registry.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

/// "" if the scenario does not apply.
std::string hidden_registry(const std::string& image, const std::string& named = "registry.k8s.io") {
  Scenario scenario = load_scenario(find_scenario("registry-away", SKIDPAD_SOURCE_DIR "/scenarios"));
  scenario.faults.at(0).settings.set("registry", named);
  cluster::ExistingCluster cluster;
  cluster.spec.etcd_count = cluster.spec.control_plane_count = cluster.spec.worker_count = 3;
  cluster.assets.plan.nodes.emplace_back().address = "10.0.0.1";
  cluster.workload_image = image;
  return fit_to_cluster(scenario, cluster).misfit.empty() ? scenario.faults.at(0).settings.text("registry") : "";
}

TEST(WorkloadRegistry, IsHiddenUnlessTheScenarioChoseAnother) {
  EXPECT_EQ(hidden_registry("registry.example:5000/team/skidpad:1"), "registry.example");
  for (const char* image : {"skidpad:0.1.0", "team/skidpad", "docker.io/team/skidpad@sha256:00"}) {
    EXPECT_EQ(hidden_registry(image), "registry-1.docker.io") << image;
  }
  EXPECT_EQ(hidden_registry("skidpad:0.1.0", "mirror.example"), "mirror.example");
}

TEST(WorkloadRegistry, CannotBeHiddenWhereItIsANode) {
  for (const char* image : {"localhost:5001/skidpad", "127.0.0.1/skidpad", "10.0.0.1:30500/skidpad"}) {
    EXPECT_EQ(hidden_registry(image), "") << image;
  }
}

}  // namespace
}  // namespace skidpad::scenario
