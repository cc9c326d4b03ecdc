// A run on a cluster that was there before is ended in the middle of a fault.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::testing {
namespace {

/// The budget holds the drain for ever; the faults before it are for good.
constexpr char endless_drain[] = R"(# Nothing is left.
name: endless-drain
topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0}
workload: {deployments: [{name: web, image: echo, replicas: 2, available_min: 2}]}
steady_state: {hold: 100ms, within: 1m, nodes_ready: all, pods_ready: all}
faults:
  - {kind: avoid_node, target: any_node}
  - {kind: change_pool, target: any_node, pool: second}
  - {kind: drain_node, target: any_node, duration: 20s}
blast_radius: {nodes: 1, roles: [worker, control_plane, etcd], objects: [Node, Pod]}
expect: {guarantees: [nothing_left_behind]}
deadline: 5m
)";

TEST(InterruptedRun, LeavesTheNodesOfAnExistingClusterAsTheyWere) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch, of_run, of_kubectl;  // commands that run at the same time need one each
  ASSERT_EQ(run_skidpad(scratch, {"up", "--topology=standalone", "--workers=0", "--no-healer"}, {}, 120s).code, 0);
  const std::string kubeconfig = "--kubeconfig=" + scratch.path("state/default/kubeconfig");
  const std::string inventory =
      "--inventory=" + scratch.write("mine.yaml", run_skidpad(scratch, {"discover", kubeconfig, "--name=mine"}).out);
  const auto node = [&] {
    return Command(of_kubectl, {"kubectl", kubeconfig, "get", "nodes",
                                "-o=jsonpath={.items[0].metadata.labels} {.items[0].spec.unschedulable} "
                                "{.items[0].spec.taints[?(@.effect=='PreferNoSchedule')]}"})
        .wait(30s)
        .out;
  };
  const std::string before = node();
  ASSERT_NE(before.find("kubernetes.io/hostname"), std::string::npos) << before;
  const CommandOptions of_its_cluster{.environment = {{"SKIDPAD_STATE", scratch.path("state")}}};
  int runs = 0;
  const auto interrupt = [&](int signal, const std::vector<std::string>& meanwhile = {}) {
    auto run = std::make_unique<Command>(
        of_run,
        std::vector<std::string>{skidpad, "run", scratch.write("endless-drain.yaml", endless_drain), "--driver=remote", inventory,
                                 "--allow-cluster=mine", "--out=" + scratch.path("run-" + std::to_string(++runs))},
        of_its_cluster);
    EXPECT_TRUE(run->wait_for_message("drain_node on")) << run->error();
    while (run->running() && node().find("} true ") == std::string::npos) std::this_thread::sleep_for(20ms);
    if (!meanwhile.empty()) {
      EXPECT_EQ(Command(of_kubectl, meanwhile, {.environment = {{"RUN", std::to_string(run->pid())}}}).wait(30s).code, 0);
    }
    run->signal(signal);
    return run;
  };
  interrupt(SIGKILL)->wait();
  const std::vector<std::string> wait_for_guard = {
      "/bin/sh", "-c", "while kubectl " + kubeconfig + " get namespaces | grep -q skidpad-; do sleep 0.1; done"};
  EXPECT_EQ(Command(of_kubectl, wait_for_guard).wait(120s).code, 0);
  EXPECT_EQ(node(), before);

  // As when the machine goes down, the guard dies too. The run's parent has not asked for its end yet.
  const auto killed = interrupt(SIGKILL, {"/bin/sh", "-c", "kill -KILL $(grep -lsx \"PPid:.$RUN\" /proc/[0-9]*/status | cut -d/ -f3)"});
  siginfo_t end{};
  ::waitid(P_PID, static_cast<id_t>(killed->pid()), &end, WEXITED | WNOWAIT);
  EXPECT_NE(node(), before);
  const Outcome cleaned = run_skidpad(scratch, {"clean", inventory}, {}, 120s);
  EXPECT_EQ(cleaned.code, 0) << cleaned.error;
  EXPECT_NE(cleaned.out.find("reverted the cordon of Node"), std::string::npos) << cleaned.out;
  EXPECT_EQ(node(), before);

  // The comparison does not go by what the faults have written down.
  const Outcome tainted = interrupt(SIGTERM, {"kubectl", kubeconfig, "taint", "nodes", "--all", "stray:NoSchedule"})->wait(120s);
  EXPECT_TRUE(tainted.out.starts_with("FAIL")) << tainted.error << tainted.out;
  for (const char* said : {"left behind", "stray:NoSchedule"}) EXPECT_NE(tainted.out.find(said), std::string::npos) << tainted.out;
  EXPECT_EQ(node(), before);
  run_skidpad(scratch, {"down"});
}

constexpr char operator_behind_proxy[] = R"(topology: {type: standalone}
install: [./settings.yaml]
controllers: {own: [{name: operator, deployment: shop/operator}]}
steady_state: {hold: 100ms}
faults: [{kind: avoid_node, target: any_node}, {at: 2m, kind: change_pool, target: any_node, pool: second}]
blast_radius: {nodes: 1, roles: [worker, control_plane, etcd], objects: [Node]}
)";

// The pod spreader plays the operator, because no fault begins until a call has reached the proxy.
TEST(InterruptedRun, GivesAnOperatorItsApiBackAndRemovesWhatItInstalled) {
  if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  const Scratch scratch, of_run;
  ASSERT_EQ(run_skidpad(scratch, {"up", "--topology=standalone", "--workers=0", "--no-healer"}, {}, 120s).code, 0);
  const std::string kubeconfig = "--kubeconfig=" + scratch.path("state/default/kubeconfig");
  const std::string inventory =
      "--inventory=" + scratch.write("mine.yaml", run_skidpad(scratch, {"discover", kubeconfig, "--name=mine"}).out);
  const auto shell = [&](const std::string& script) {
    const Outcome done = Command(scratch, {"/bin/sh", "-ec", "k() { kubectl " + kubeconfig + " -n shop \"$@\"; }; " + script}).wait(120s);
    EXPECT_EQ(done.code, 0) << script << ": " << done.error;
    return done.out;
  };
  const std::string state =
      "k rollout status deployment/operator >&2; k get deployment/operator -o jsonpath={.spec.template}; "
      "k get configmap/settings --ignore-not-found -o name";
  const std::string before = shell("(k create namespace shop; k create deployment operator --image=skidpad/pod-spreader:1) >&2; " + state);

  scratch.write("settings.yaml", "{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: shop}}");
  const std::string file = scratch.write("proxied.yaml", operator_behind_proxy);
  Command run(of_run, {skidpad, "run", file, "--driver=remote", inventory, "--allow-cluster=mine", "--out=" + scratch.path("run")},
              {.environment = {{"SKIDPAD_STATE", scratch.path("state")}}});
  EXPECT_TRUE(run.wait_for_message("avoid_node on")) << run.error();
  EXPECT_THAT(shell(state), ::testing::ContainsRegex("KUBERNETES_SERVICE_HOST.*configmap/settings"));
  run.signal(SIGKILL);
  EXPECT_EQ(run.wait().code, 128 + SIGKILL);

  EXPECT_EQ(shell("while k get namespaces | grep -q skidpad-; do sleep 0.1; done; " + state), before);
  run_skidpad(scratch, {"down"});
}

}  // namespace
}  // namespace skidpad::cli::testing
