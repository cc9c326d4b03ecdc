#include "harness/scenario/planning/fit_to_cluster.hpp"

#include <gtest/gtest.h>

#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/own_program.hpp"

namespace skidpad::scenario {
namespace {

/// Three control-plane nodes and two workers, as kubeadm makes them.
cluster::ExistingCluster lab() {
  cluster::ExistingCluster cluster;
  cluster.spec.etcd_count = cluster.spec.control_plane_count = 3;
  cluster.spec.worker_count = 2;
  cluster.workload_image = "registry.example/skidpad:1";
  cluster.touched_max = 5;
  return cluster;
}

Scenario bundled(const std::string& name) { return load_scenario(find_scenario(name, SKIDPAD_SOURCE_DIR "/scenarios")); }

TEST(FitToCluster, PutsTheClusterThatIsThereInTheScenariosPlace) {
  Scenario scenario = bundled("kubelet-crash");
  const Fit fit = fit_to_cluster(scenario, lab());
  EXPECT_EQ(fit.misfit, "");
  EXPECT_EQ(scenario.topology.workers, 2u);
  EXPECT_FALSE(scenario.controllers.runs("node_healer"));
  EXPECT_FALSE(fit.left_out.empty());
}

TEST(FitToCluster, KeepsTheQuestionAndDropsWhatOnlyASelfHostedControlPlaneAnswers) {
  Scenario scenario = bundled("one-control-plane-node-lost");
  const auto asked = [&](const char* name) {
    return std::count(scenario.expect.guarantees.begin(), scenario.expect.guarantees.end(), name) > 0;
  };
  ASSERT_TRUE(asked("checkpoints_follow"));
  EXPECT_EQ(fit_to_cluster(scenario, lab()).misfit, "");
  EXPECT_FALSE(asked("checkpoints_follow"));
  EXPECT_TRUE(asked("no_acknowledged_write_lost"));
}

// Whoever develops a controller tries it in clusters of skidpad first, and then where it runs.
TEST(FitToCluster, JudgesAnOwnControllerWhereItIsInstalled) {
  Scenario scenario = bundled("worker-power-loss");
  put_own_controller(scenario, own_controller_by("my-healer", "/"));
  const Fit fit = fit_to_cluster(scenario, lab());
  EXPECT_EQ(fit.misfit, "");
  EXPECT_EQ(own_controller_of(scenario), nullptr);
}

TEST(FitToCluster, DestroysOnlyMachinesThatTheRunsOwnHealerCanReplace) {
  cluster::ExistingCluster cluster = lab();
  cluster.makes_machines = true;
  cluster.controller_image = "skidpad";
  cluster.spec.provider_token = "token";
  const auto first_fault = [&cluster](const char* name) {
    Scenario scenario = bundled(name);
    return fit_to_cluster(scenario, cluster).misfit.empty() ? std::string(scenario.faults.at(0).kind->word) : "none";
  };
  EXPECT_EQ(first_fault("node-loss"), "destroy_machine");
  EXPECT_EQ(first_fault("control-plane-node-replaced"), "destroy_machine");
  EXPECT_EQ(first_fault("first-control-plane-machine-wiped"), "none");
  EXPECT_EQ(first_fault("quorum-repaired"), "none");
  EXPECT_EQ(first_fault("zone-away"), "none");
  cluster.spec.zone_count = 2;
  EXPECT_EQ(first_fault("zone-away"), "power_off");
  cluster.is_disposable = true;
  EXPECT_EQ(first_fault("quorum-repaired"), "destroy_machine");
  cluster.spec.controllers["node_healer"] = cluster.spec.controllers["control_plane_healer"] = {};
  EXPECT_EQ(first_fault("node-loss"), "power_off");
  EXPECT_EQ(first_fault("control-plane-node-replaced"), "none");
}

TEST(FitToCluster, AddsAWorkerOnlyIfItJoinsAClusterThatIsDeletedAfterwards) {
  for (const bool is_disposable : {false, true}) {
    for (const bool joins : {false, true}) {
      cluster::ExistingCluster cluster = lab();
      cluster.makes_machines = true;
      cluster.is_disposable = is_disposable;
      Scenario scenario = bundled("node-loss");
      Fault& fault = scenario.faults.at(0);
      fault.kind = fault_kind("add_worker");
      fault.settings.set("joins", joins);
      scenario.expect = {.guarantees = {"nothing_left_behind"}};
      const std::string misfit = fit_to_cluster(scenario, cluster).misfit;
      EXPECT_EQ(misfit.empty(), is_disposable && joins) << misfit;
    }
  }
}

TEST(FitToCluster, DestroysNoMachineAndAsksWhetherTheWorkloadGetsOverALostWorker) {
  Scenario scenario = bundled("node-loss");
  const Fit fit = fit_to_cluster(scenario, lab());
  EXPECT_EQ(fit.misfit, "");
  EXPECT_EQ(scenario.faults.at(0).kind, fault_kind("power_off"));
  EXPECT_FALSE(scenario.faults.at(0).duration);
  EXPECT_EQ(fit.nodes_given_up, 1u);
  EXPECT_FALSE(scenario.expect.nodes_replaced);
  EXPECT_TRUE(scenario.expect.recovered_within);
  EXPECT_EQ(scenario.expect.downtime_max.size(), 2u);

  scenario = bundled("node-loss");
  scenario.blast_radius.roles.push_back(Role::etcd);
  EXPECT_NE(fit_to_cluster(scenario, lab()).misfit.find("may destroy a machine"), std::string::npos);
}

TEST(FitToCluster, GivesUpNoNodeWhereAHealerReplacesIt) {
  cluster::ExistingCluster cluster = lab();
  cluster.spec.worker_count = 5;
  cluster.spec.controllers["node_healer"] = {};
  Scenario scenario = bundled("node-loss");
  const Fit fit = fit_to_cluster(scenario, cluster);
  EXPECT_EQ(fit.misfit, "");
  EXPECT_EQ(fit.nodes_given_up, 0u);
  EXPECT_EQ(scenario.expect.nodes_replaced, 1u);
}

TEST(FitToCluster, BlamesNoLoneWorkerForTheAbsenceOfItsPods) {
  cluster::ExistingCluster cluster = lab();
  for (const std::size_t workers : {1, 2}) {
    cluster.spec.worker_count = workers;
    Scenario lost = bundled("node-return"), restarted = bundled("kubelet-crash");
    EXPECT_EQ(fit_to_cluster(lost, cluster).misfit, "");
    EXPECT_EQ(fit_to_cluster(restarted, cluster).misfit, "");
    EXPECT_EQ(lost.expect.downtime_max.size(), workers - 1);
    EXPECT_EQ(restarted.expect.downtime_max.size(), 1u) << "its node stays";
  }
}

TEST(FitToCluster, TakesAllNodesForAllNodesHoweverManyThereAre) {
  for (const std::size_t workers : {0, 1, 40}) {
    cluster::ExistingCluster cluster = lab();
    cluster.spec.worker_count = workers;
    cluster.touched_max = workers + 3;
    Scenario scenario = bundled("upgraded-by-its-owner");
    EXPECT_EQ(fit_to_cluster(scenario, cluster).misfit, "");
    EXPECT_EQ(scenario.blast_radius.nodes, workers + 3);
    --cluster.touched_max;
    scenario = bundled("upgraded-by-its-owner");
    EXPECT_NE(fit_to_cluster(scenario, cluster).misfit.find("nodes_max"), std::string::npos) << "its owner's word counts";
  }
}

TEST(FitToCluster, SaysWhyAScenarioSaysNothing) {
  struct Case {
    const char* scenario;
    void (*change)(cluster::ExistingCluster&);
    const char* reason;
  };
  const Case cases[] = {
      {"upgrade", [](auto&) {}, "version_operator, which is not installed"},
      {"managed-etcd-scale", [](auto&) {}, "etcd_operator, which is not installed"},
      {"healer-paused", [](auto&) {}, "node_healer, which is not installed"},
      {"machines-return-elsewhere", [](auto&) {}, "changes node addresses"},
      {"etcd-member-loss", [](auto& cluster) { cluster.one_process = true; }, "the process etcd"},
      {"power-cycle-during-bootstrap", [](auto&) {}, "comes up"},
      {"node-loss", [](auto& cluster) { cluster.spec.worker_count = 1; }, "no other worker for them"},
      {"two-nodes-lost", [](auto&) {}, "nothing in this cluster is known to replace it"},
      {"kubelet-crash", [](auto& cluster) { cluster.workload_image.clear(); }, "--workload-image"},
      {"eviction-changes-hands", [](auto& cluster) { cluster.spec.worker_count = 1; }, "no other worker for them"},
      {"control-plane-power-cycle", [](auto& cluster) { cluster.touched_max = 1; }, "nodes_max"},
      {"etcd-member-loss", [](auto& cluster) { cluster.lacks_etcd = "no certificate"; }, "no certificate"},
      {"kubelet-crash",
       [](auto& cluster) { cluster.spec.topology = cluster::TopologyType::separated_planes, cluster.spec.worker_count = 0; }, "no worker"},
  };
  for (const Case& one : cases) {
    cluster::ExistingCluster cluster = lab();
    one.change(cluster);
    Scenario scenario = bundled(one.scenario);
    const Scenario before = scenario;
    const Fit fit = fit_to_cluster(scenario, cluster);
    EXPECT_NE(fit.misfit.find(one.reason), std::string::npos) << one.scenario << ": " << fit.misfit;
    EXPECT_EQ(scenario, before) << one.scenario;
  }
}

}  // namespace
}  // namespace skidpad::scenario
