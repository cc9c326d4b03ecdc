#include "harness/scenario/planning/fit_to_access.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/joined.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::scenario {
namespace {

/// One letter for each node: C is of the control plane and W a worker; in lower case it has no access. No etcd can be seen.
cluster::ExistingCluster cluster_of_nodes(std::string_view letters) {
  cluster::ExistingCluster there{
      .workload_image = "registry.example/skidpad:1", .touched_max = 9, .lacks_etcd = "its etcd cannot be asked"};
  there.spec.etcd_count = there.spec.control_plane_count = there.spec.worker_count = 0;
  there.spec.topology = letters.size() == 1 ? TopologyType::standalone : TopologyType::separated_planes;
  for (const char letter : letters) {
    cluster::NodePlan& node = there.assets.plan.nodes.emplace_back();
    node.name = "node-" + std::to_string(there.assets.plan.nodes.size());
    ++(std::tolower(letter) == 'c' ? there.spec.control_plane_count : there.spec.worker_count);
    if (std::islower(letter) != 0) there.nodes_without_access.insert(node.name);
  }
  return there;
}

Fit fit_of(const std::string& name, std::string_view letters) {
  Scenario scenario = load_scenario(find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios"));
  return fit_to_cluster(scenario, cluster_of_nodes(letters));
}

TEST(FitToAccess, AppliesAScenarioOnlyIfEveryFaultCanBeMade) {
  const struct {
    std::string scenario, nodes, misfit;
  } cases[] = {
      {"worker-drained", "ww", ""},
      {"worker-drained", "cww", ""},
      {"worker-drained", "w", "no other worker"},
      {"kubelet-crash", "WW", ""},
      {"kubelet-crash", "W", ""},
      {"kubelet-crash", "cWW", ""},
      {"kubelet-crash", "CWw", "may need access to node-3"},
      {"kubelet-crash", "cww", "reaches only the API"},
      {"worker-partition", "cWW", "may need access to node-1"},
      {"worker-partition", "WWW", "involves the control plane"},
      {"cluster-power-cycle", "WWW", "involves the control plane"},
      {"apiserver-outage", "WWW", "involves the control plane"},
      {"node-deleted", "cww", "replacement of machines"},
      {"upgraded-by-its-owner", "cww", ""},
      {"upgraded-by-its-owner", "ww", "involves the control plane"},
  };
  for (const auto& one : cases) {
    const std::string misfit = fit_of(one.scenario, one.nodes).misfit;
    EXPECT_TRUE(one.misfit.empty() ? misfit.empty() : misfit.find(one.misfit) != std::string::npos)
        << one.scenario << " on " << one.nodes << ": " << misfit;
  }
}

TEST(FitToAccess, SaysWhatIsLeftOut) {
  const std::string told = runtime::joined(fit_of("worker-drained", "ww").left_out, "\n");
  for (const char* what : {"etcd as a witness", "node ports", "left behind", "machines are replaced"}) {
    EXPECT_NE(told.find(what), std::string::npos) << told;
  }
  EXPECT_EQ(runtime::joined(fit_of("worker-drained", "cWW").left_out, "\n").find("node ports"), std::string::npos);
}

}  // namespace
}  // namespace skidpad::scenario
