// Clusters of which skidpad reaches only the API, as a user of a managed cluster meets them.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/scenario/running/pod_security.hpp"
#include "harness/scenario/planning/workload_objects.hpp"

namespace skidpad::cli::testing {
namespace {

constexpr char other_clusters[] = R"(current-context: me@lab
contexts: [{name: me@lab, context: {cluster: lab, user: me}}, {name: eks-prod, context: {cluster: lab, user: me}}, {name: shop, context: {cluster: live-1, user: me}}]
clusters: [{name: lab, cluster: {server: "https://127.0.0.1:1"}}]
users: [{name: me, user: {exec: {command: "false"}}}]
)";

::testing::AssertionResult ends_saying(const Outcome& outcome, int code, const std::string& text) {
  if (outcome.code == code && (outcome.out + outcome.error).find(text) != std::string::npos) return ::testing::AssertionSuccess();
  return ::testing::AssertionFailure() << "exit code " << outcome.code << "\n" << outcome.error << outcome.out;
}

TEST(ApiOnly, RefusesAClusterThatWasNotNamedBeforeLoggingIn) {
  const Scratch scratch;
  const std::pair<std::vector<std::string>, std::string> cases[] = {
      {{"--driver=remote"}, "--allow-cluster=lab says that it may"},
      {{"--driver=remote", "--allow-cluster=shop"}, "--allow-cluster=lab says that it may"},
      {{"--driver=remote", "--allow-cluster=lab", "--context=eks-prod"}, "eks-prod looks like production"},
      {{"--driver=remote", "--allow-cluster=shop", "--context=shop"}, "live-1 looks like production"},
      {{"--driver=remote", "--allow-cluster=lab", "--context=gone"}, "\"gone\" does not exist"},
      {{"--driver=remote", "--allow-cluster=lab", "--inventory=lab.yaml"}, "either these or --inventory"},
      {{"--driver=remote", "--allow-cluster=me@lab"}, "false ended with code 1"},
      {{"--driver=kind"}, "need --driver=remote"},
  };
  for (auto [command, error] : cases) {
    command.insert(command.begin(), {"run", "--kubeconfig=" + scratch.write("config", other_clusters), "--out=" + scratch.path("run")});
    const Outcome refused = run_skidpad(scratch, command);
    EXPECT_TRUE(ends_saying(refused, 64, error)) << error;
    EXPECT_EQ(line_count(refused.error), 1U) << refused.error;
    EXPECT_FALSE(fs::exists(scratch.path("run")));
  }
}

/// The workload is admitted at each level of Pod Security, and changed only where that is needed.
void expect_workload_admitted(const std::string& kubeconfig) {
  runtime::RealRuntime real;
  client::KubernetesClient api(real, client::load_kubeconfig(real.disk(), kubeconfig).value());
  for (const std::string level : {"baseline", "restricted"}) {
    const Json space = {{"metadata", {{"name", level}, {"labels", {{"pod-security.kubernetes.io/enforce", level}}}}}};
    EXPECT_TRUE(real.run_until_complete(api.create(client::types::namespaces, space)));
    const Json plain =
        scenario::workload_objects({.deployments = {{.name = "web"}}}, history::kubernetes(), level, scenario::own_workload_image, 0)
            .front();
    const Json fitted = real.run_until_complete(scenario::admissible_deployment(api, plain));
    EXPECT_EQ(fitted == plain, level == "baseline");
    Json pod = fitted["spec"]["template"];
    pod["metadata"] = fitted["metadata"];
    EXPECT_TRUE(real.run_until_complete(api.create(client::types::pods, pod))) << level;
  }
}

/// A run installs the controller that its scenario names, and removes it with its Lease and its rights.
void expect_controller_installed_and_removed(const Scratch& scratch, const std::string& inventory, const CommandOptions& shell) {
  scratch.write("installs.yaml", inventory + "controller_image: skidpad/pod-spreader:1\n");
  scratch.write("spread.yaml", R"(controllers: {pod_spreader: {}}
steady_state: {hold: 1s, within: 1m, nodes_ready: all}
faults: [{at: 1ms, kind: drain_node, target: one_worker, duration: 1s}]
blast_radius: {nodes: 1, roles: [worker], objects: [Pod]}
)");
  EXPECT_TRUE(ends_saying(
      run_skidpad(scratch, {"run", "spread.yaml", "--driver=remote", "--inventory=installs.yaml", "--allow-cluster=mine", "--out=spread"},
                  shell, 200s),
      0, "PASS"));
  EXPECT_NE(read_text(scratch.path("spread/trace.jsonl")).find("Pod/kube-system/pod-spreader"), std::string::npos);
  const std::string kinds = "deployments,pods,leases,serviceaccounts,roles,rolebindings,clusterroles,clusterrolebindings";
  const Outcome left =
      Command(scratch,
              {"/usr/bin/env", "kubectl", "--kubeconfig=state/default/kubeconfig", "get", kinds, "--all-namespaces", "--output=name"},
              shell)
          .wait();
  EXPECT_TRUE(ends_saying(left, 0, "kube-scheduler"));
  EXPECT_EQ(left.out.find("pod-spreader"), std::string::npos) << left.out;
}

/// Goal: plan, run and cleanup work from a kubeconfig, and nothing goes to its current context, which is another cluster's.
TEST(ApiOnly, DrainsAWorkerAndGivesTheUpgradeCommandOneContext) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch;
  ASSERT_EQ(run_skidpad(scratch, {"up", "--workers=2", "--no-healer"}, {}, 120s).code, 0);
  const std::string mine = scratch.path("state/default/kubeconfig");
  const std::string context = Json::parse(read_text(mine))["current-context"];
  const CommandOptions shell{.directory = scratch.path(),
                             .environment = {{"KUBECONFIG", scratch.write("others", other_clusters) + ":missing:" + mine}}};
  const auto run = [&](const std::string& name, const std::string& flag) {
    return run_skidpad(scratch, {"run", name, "--driver=remote", "--context=" + context, "--allow-cluster=" + context, flag}, shell, 200s);
  };
  EXPECT_TRUE(ends_saying(run("worker-drained", "--dry-run"), 0, "drain_node on worker-"));
  EXPECT_TRUE(ends_saying(run("kubelet-crash", "--verbose"), 3, "reaches only the API"));
  EXPECT_TRUE(ends_saying(run("worker-drained", "--verbose"), 0, "PASS     disruption_budget_kept"));

  const std::string found = run_skidpad(scratch, {"discover", "--api-only", "--name=mine", "--context=" + context}, shell).out;
  expect_controller_installed_and_removed(scratch, found, shell);
  scratch.write("mine.yaml", found +
                                 "upgrade: [sh, -c, 'kubectl get nodes && kubectl config get-contexts -o name >contexts; echo -n "
                                 "$KUBECONFIG >path; while [ -e $KUBECONFIG ]; do sleep 0.1; done']\n");
  scratch.write("upgrade.yaml",
                "steady_state: {hold: 1ms, within: 1m, nodes_ready: all}\nfaults: [{at: 1ms, kind: owner_upgrade, target: "
                "one_worker}]\nblast_radius: {nodes: 1, roles: [worker]}\n");
  Command upgrade(scratch, {skidpad, "run", "upgrade.yaml", "--driver=remote", "--inventory=mine.yaml", "--allow-cluster=mine"}, shell);
  while (upgrade.running() && read_text(scratch.path("path")).empty()) std::this_thread::sleep_for(20ms);
  if (upgrade.running()) upgrade.signal(SIGKILL);
  EXPECT_EQ(upgrade.wait().code, 128 + SIGKILL) << upgrade.error();
  const std::vector<std::string> wait_for_guard = {
      "/bin/sh", "-c", "while kubectl --kubeconfig=" + mine + " get namespaces | grep -q skidpad-; do sleep 0.1; done"};
  EXPECT_EQ(Command(scratch, wait_for_guard).wait().code, 0);
  EXPECT_TRUE(ends_saying(run_skidpad(scratch, {"clean", "--context=" + context}, shell), 0, "no namespace of a run"));
  EXPECT_EQ(read_text(scratch.path("contexts")), context + "\n");
  EXPECT_FALSE(fs::exists(read_text(scratch.path("path"))));

  expect_workload_admitted(mine);
  run_skidpad(scratch, {"down"});
}

}  // namespace
}  // namespace skidpad::cli::testing
