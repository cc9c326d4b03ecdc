#include "harness/scenario/defaults.hpp"

#include <gtest/gtest.h>

#include <random>

#include "harness/scenario/loader.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario {
namespace {

constexpr char worker_destroyed[] = "faults: [{kind: destroy_machine, target: one_worker}]\n";

Scenario worker_destroyed_with(const std::string& more) { return parse_scenario(worker_destroyed + more, "mine.yaml"); }

TEST(NameFromFile, KeepsTheWordsOfTheFileName) {
  const std::pair<const char*, const char*> cases[] = {{"a/b.c/My Test.YML", "my-test"}, {"plain", "plain"},
                                                       {"etcd-3.5.yaml", "etcd-3-5"},    {"01_first.yaml", "scenario-01-first"},
                                                       {"...yaml", "scenario"},          {"--x (2).yaml", "x-2"}};
  for (const auto& [file, name] : cases) EXPECT_EQ(name_from_file(file), name);
  EXPECT_NE(name_from_file("узел.yaml"), name_from_file("сеть.yaml"));
  EXPECT_NE(name_from_file(std::string(70, 'a')), name_from_file(std::string(71, 'a')));
}

// Replay and shrink read a run's scenario again as NAME.yaml.
TEST(NameFromFile, IsValidAndStableForAnyBytes) {
  for (unsigned seed = 0; seed < 500; ++seed) {
    std::mt19937 random(seed);
    std::string file(random() % 200, ' ');
    for (char& c : file) c = static_cast<char>(random() % (seed % 2 == 0 ? 128 : 256));
    const std::string name = name_from_file(file);
    ASSERT_TRUE(name_rule().matches(name)) << name;
    ASSERT_EQ(name_from_file(name + ".yaml"), name);
  }
}

TEST(Defaults, AddNothingToAClusterThatTheFileDescribes) {
  const Scenario scenario = worker_destroyed_with("topology: {workers: 2}\nsteady_state: {nodes_ready: 4}");
  EXPECT_EQ(scenario.controllers, Controllers{});
  EXPECT_EQ(scenario.workload, Workload{});
  EXPECT_TRUE(scenario.probes.empty());
  EXPECT_FALSE(scenario.steady_state.etcd_healthy);
  EXPECT_FALSE(worker_destroyed_with("topology: {workers: 2}\nsteady_state: {hold: 5s}").workload.traffic.empty());
}

TEST(Defaults, KeepCheckingWritesBesideTheFilesOwnDeployments) {
  const Scenario scenario = worker_destroyed_with("workload: {deployments: [{name: app, image: echo, replicas: 3}]}");
  EXPECT_EQ(scenario.workload.deployments.size(), 1U);
  EXPECT_EQ(std::ranges::count(scenario.expect.guarantees, "no_acknowledged_write_lost"), 1);
  EXPECT_TRUE(worker_destroyed_with("workload: {traffic: []}").workload.traffic.empty());
}

TEST(Defaults, FitWhatIsWrittenUnderAnyTimers) {
  const std::string base = worker_destroyed;
  for (const std::string& text : std::vector<std::string>{
           base + "topology: {type: standalone}",
           base + "topology: {type: separated-planes}",
           base + "topology: {etcd: 5}",
           base + "topology: {control_plane: 1}",
           base + "topology: {workers: 0}",
           base + "steady_state: {hold: 1h}",
           base + "workload: {}\nprobes: []\ncontrollers: {}",
           base + "expect: {recovered_within: 50x floor, downtime_max: {web: 2h}}",
           "faults: [{kind: power_off, target: all_nodes, at: 1h, duration: 1h}, {kind: delete_node, target: one_worker, when: recovered}]",
           "faults: [{kind: delete_pods, process: kube_apiserver, target: all_control_planes}]",
           "faults: [{kind: upgrade_cluster, target: all_nodes, to: next}]",
           "faults: [{kind: reinstall_machine, target: managed_etcd_leader}]",
           "faults: [{kind: kill_process, process: checkpointer, target: one_control_plane}]",
       }) {
    SCOPED_TRACE(text);
    const Scenario scenario = parse_scenario(text, "mine.yaml");
    for (const DriverName driver : {DriverName::sim, DriverName::process}) EXPECT_EQ(plan_run(scenario, driver, {}).not_applicable, "");
    EXPECT_EQ(parse_scenario(write_scenario(scenario), "other.yaml"), scenario);
  }
}

TEST(Defaults, AreShownInThePlanAndWrittenIntoFindings) {
  const Scenario scenario = worker_destroyed_with("topology: {etcd: 1}\ndeadline: 1h");
  const std::string plan = describe(plan_run(scenario, DriverName::sim, {}));
  EXPECT_NE(plan.find("default   topology.workers: 5\n"), std::string::npos) << plan;
  EXPECT_EQ(plan.find("default   deadline"), std::string::npos) << plan;
  EXPECT_TRUE(parse_scenario(write_short_scenario(scenario), "mine.yaml").defaults.keys.empty());
}

TEST(Defaults, GiveNoBlastRadiusToAnExistingCluster) {
  const std::string line = "blast_radius: {nodes: 1, roles: [worker]}";
  EXPECT_NO_THROW(require_written_blast_radius(worker_destroyed_with(line), "mine.yaml"));
  try {
    require_written_blast_radius(worker_destroyed_with(""), "mine.yaml");
    ADD_FAILURE();
  } catch (const ScenarioError& refused) {
    EXPECT_NE(refused.refusal().what.find(line), std::string::npos) << refused.what();
  }
}

}  // namespace
}  // namespace skidpad::scenario
