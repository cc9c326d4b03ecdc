// Faults that fail halfway, are stopped halfway, or cannot be finished by the deadline.

#include "harness/cli/simulated_runs/fault_lab_testing.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/cluster/object_undo.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;
using runtime::Task;

/// Stops each injection a little later each time, until it is through.
Task<void> interrupt_everywhere(FaultLab& lab) {
  const FaultLab::State before = co_await lab.state();
  for (std::size_t index = 0; index < lab.fault_count(); ++index) {
    int seen_half_made = 0;
    for (runtime::Duration time = 50us;; time += time / 4) {
      const std::unique_ptr<fault::Fault> fault = lab.prepare(index);
      const auto injected = co_await runtime::with_timeout<void>(lab.runtime(), time, fault->inject());
      co_await lab.runtime().sleep_for(100ms);  // what was under way arrives
      const FaultLab::State meanwhile = co_await lab.state();
      seen_half_made += !injected && meanwhile != before ? 1 : 0;
      const auto back = co_await fault->take_back_part();
      EXPECT_TRUE(back.has_value()) << lab.kind_of(index);
      co_await lab.runtime().sleep_for(100ms);
      const FaultLab::State after = co_await lab.state();
      EXPECT_EQ(after, before) << lab.kind_of(index) << " stopped after " << runtime::format_go_duration(time);
      if (injected || injected.error().code != runtime::ErrorCode::timeout) break;
    }
    EXPECT_GT(seen_half_made, 0) << lab.kind_of(index);
  }
}

TEST(HalfMadeFault, IsTakenBackWhereverItWasStopped) {
  FaultLab lab(scenario_with(R"(
  - {kind: drain_node, target: all_workers}
  - {kind: avoid_node, target: all_workers}
  - {kind: mark_node, target: all_workers, mark: pause}
  - {kind: change_pool, target: all_workers, pool: second}
  - {kind: stop_process, target: all_workers, process: kubelet, duration: 5s}
  - {kind: clock_jump, target: all_workers, offset: 1s, duration: 5s}
  - {kind: config_disk_full, target: all_workers, duration: 5s}
  - {kind: dns_failure, target: all_workers, duration: 5s}
  - {kind: partition, target: all_workers, duration: 5s}
  - {kind: slow_disk, target: etcd_0, delay: 1ms, duration: 5s}
  - {kind: power_off, target: all_workers}
  - {kind: reinstall_machine, target: all_workers})",
                             "controllers: {node_healer: {paused: true}}"));
  lab.run(interrupt_everywhere(lab));
}

Task<void> set_on_worker(FaultLab& lab, std::string node, std::string setting, cluster::SettingValue value) {
  client::KubernetesClient::Change change = [&](Json& object) { return cluster::put_setting(object, setting, value); };
  const auto changed = co_await lab.admin().update_with_retry(client::types::nodes, "", std::move(node), std::move(change));
  EXPECT_TRUE(changed.has_value());
}

Task<void> drain_beside_a_cordon(FaultLab& lab) {
  co_await set_on_worker(lab, "worker-1", cluster::cordon_setting, "");
  const FaultLab::State before = co_await lab.state();
  const std::unique_ptr<fault::Fault> drain = lab.prepare(0);
  (void)co_await drain->inject();
  (void)co_await drain->heal();
  const FaultLab::State after = co_await lab.state();
  EXPECT_TRUE(after.contains("worker-1 cordon"));
  EXPECT_EQ(after, before);
}

TEST(Drain, LeavesACordonThatWasThereBefore) {
  FaultLab lab(scenario_with("  - {kind: drain_node, target: all_workers}"));
  lab.run(drain_beside_a_cordon(lab));
}

TEST(Drain, ThatABudgetHoldsEndsTheRunAsUnknownWithinTheDeadline) {
  const std::string workload = "workload: {deployments: [{name: web, image: echo, replicas: 2, available_min: 2}]}";
  const history::RunRecord record = history::decode_run(
      run(scenario_with("  - {kind: drain_node, target: worker_with_workload, duration: 20s}", workload), 1).texts, "lab");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::unknown) << reasons(judgement);
  const history::FaultInterval drain = history::fault_intervals(record.events).at(0);
  EXPECT_TRUE(drain.healed.has_value());
  EXPECT_LT(history::end_time(record) - drain.injected, 3min);
  for (const char* cause : {"pod default/web-", "PodDisruptionBudget default/web needs 2 healthy pods and has 2"}) {
    EXPECT_NE(judgement.summary.find(cause), std::string::npos) << judgement.summary;
  }
}

/// As `skidpad clean` does it after a killed run, with nothing but the run's Namespace.
Task<void> undo_what_is_written_down(FaultLab& lab) {
  client::KubernetesClient& api = lab.admin();
  cluster::ExistingCluster existing;
  existing.run_namespace = "default";
  existing.run_owner = "host/1";
  co_await set_on_worker(lab, "worker-2", "label rack", "7");
  FaultLab::State expected = co_await lab.state();
  const auto node = co_await api.get(client::types::nodes, "", "worker-2");
  Json ours = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"name", "ours"}, {"namespace", "default"}}}}, theirs = ours;
  theirs["metadata"]["name"] = "theirs";
  (void)co_await api.create(client::types::config_maps, theirs);
  const std::vector<cluster::SettingValue> empty{""}, second{"second"};
  const std::vector<cluster::ObjectUndo> undos{cluster::undo_of_setting("worker-1", cluster::cordon_setting, std::nullopt, empty),
                                               cluster::undo_of_setting("worker-1", "taint never:NoSchedule", std::nullopt, empty),
                                               cluster::undo_of_setting("worker-1", "label zone", std::nullopt, second),
                                               cluster::undo_of_deletion(node.value(), cluster::Replacements::none),
                                               cluster::undo_of_creation(&existing, client::types::config_maps, ours),
                                               cluster::undo_of_creation(&existing, client::types::config_maps, theirs),
                                               cluster::undo_of_setting("worker-1", "label struck", std::nullopt, empty)};
  for (const cluster::ObjectUndo& undo : undos) (void)co_await cluster::write_down(api, &existing, undo);
  (void)co_await cluster::strike_out(api, &existing, undos.back());
  co_await set_on_worker(lab, "worker-1", cluster::cordon_setting, "");
  co_await set_on_worker(lab, "worker-1", "label zone", "another");
  co_await set_on_worker(lab, "worker-1", "label struck", "");
  expected["worker-1 label zone=another"] = expected["worker-1 label struck"] = "set";
  (void)co_await api.remove(client::types::nodes, "", "worker-2");
  (void)co_await api.create(client::types::config_maps, ours);

  for (const std::size_t count : {3U, 0U}) {
    auto run_namespace = co_await api.get(client::types::namespaces, "", "default");
    std::vector<std::string> undone;
    const auto done = co_await cluster::undo_all(api, std::move(run_namespace.value()), undone);
    EXPECT_TRUE(done.has_value());
    EXPECT_EQ(undone.size(), count);
  }
  const FaultLab::State after = co_await lab.state();
  EXPECT_EQ(after, expected);
  const auto kept = co_await api.get(client::types::config_maps, "default", "theirs"),
             deleted = co_await api.get(client::types::config_maps, "default", "ours");
  EXPECT_TRUE(kept.has_value());
  EXPECT_FALSE(deleted.has_value());
}

TEST(ObjectUndo, TakesBackWhatTheRunDidAndLeavesWhatOthersDid) {
  FaultLab lab(scenario_with("  - {kind: drain_node, target: all_workers}"));
  lab.run(undo_what_is_written_down(lab));
}

TEST(NodeSettings, DifferInWhatFaultsChangeAndNotInWhatAClusterChangesByItself) {
  const Json before = Json::parse(R"({"metadata": {"labels": {"pool": "a"}, "annotations": {"cni/mac": "1"}}})");
  const Json after = Json::parse(R"({"metadata": {"labels": {"pool": "b"}, "annotations": {"cni/mac": "2", "skidpad.dev/paused": "true"}},
      "spec": {"unschedulable": true, "taints": [{"key": "avoid", "effect": "NoSchedule"}, {"key": "node.kubernetes.io/not-ready", "effect": "NoExecute"}]}})");
  const std::vector<std::string> expected{"- label pool=a", "+ annotation skidpad.dev/paused=true", "+ cordon", "+ label pool=b",
                                          "+ taint avoid:NoSchedule"};
  EXPECT_EQ(cluster::changed_settings(cluster::settings_of(before), cluster::settings_of(after)), expected);
}

}  // namespace
}  // namespace skidpad::cli
