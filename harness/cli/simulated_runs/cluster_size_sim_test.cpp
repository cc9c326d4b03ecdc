// A topology that validates runs on the simulator; a driver that cannot make it says so before it begins.
#include <set>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/run_count_testing.hpp"

namespace skidpad::cli {
namespace {

scenario::Scenario worker_loss_among(int workers) {
  return scenario::parse_scenario(R"(# A worker is lost, and replaced.
name: many-workers
topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: )" +
                                      std::to_string(workers) + R"(}
controllers: {node_healer: {}}
steady_state: {hold: "1s", within: "5m", nodes_ready: all}
faults: [{kind: destroy_machine, target: one_worker}]
blast_radius: {nodes: 1, roles: [worker]}
expect: {nodes_replaced: 1}
deadline: "10m"
)",
                                  "many-workers.yaml");
}

TEST(ClusterSize, NoTwoNodesOfTheLargestTopologyShareAnAddress) {
  const cluster::ClusterPlan plan = cluster::plan_cluster(
      {.topology = cluster::TopologyType::separated_planes, .etcd_count = 7, .control_plane_count = 9, .worker_count = 2000});
  std::set<std::string> pod_networks, addresses;
  for (const cluster::NodePlan& node : plan.nodes) {
    EXPECT_TRUE(runtime::is_ipv4(node.pod_cidr.substr(0, node.pod_cidr.find('/')))) << node.pod_cidr;
    EXPECT_TRUE(pod_networks.insert(node.pod_cidr).second) << node.pod_cidr;
    EXPECT_TRUE(runtime::is_ipv4(node.address) && addresses.insert(node.address).second) << node.address;
  }
  for (const std::string& address : addresses) {
    EXPECT_FALSE(pod_networks.contains(address.substr(0, address.rfind('.')) + ".0/24")) << address;
  }
}

TEST(ClusterSize, MoreNodesThanOneNetworkHoldsRunOnTheSimulator) {
  const Recorded recorded = run(worker_loss_among(runtime::run_count(252, 500)), 1);
  const check::Judgement judgement = check::judge(history::decode_run(recorded.texts, "many-workers"));
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

TEST(ClusterSize, DriverProcessNamesItsLimit) {
  EXPECT_EQ(scenario::plan_run(worker_loss_among(249), scenario::DriverName::process, {}).not_applicable, "");
  EXPECT_TRUE(scenario::plan_run(worker_loss_among(250), scenario::DriverName::process, {})
                  .not_applicable.starts_with("the topology has 251 nodes, and driver process makes at most 250"));
}

}  // namespace
}  // namespace skidpad::cli
