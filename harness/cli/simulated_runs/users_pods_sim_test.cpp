// The guarantees about pods, on applications that a scenario installs.
#include <gtest/gtest.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli::users_pods_sim_test {

check::Judgement judged_with_application(const std::string& rest) {
  const testing::Scratch scratch;
  scratch.write("app.yaml", R"(
{apiVersion: v1, kind: Namespace, metadata: {name: shop}}
---
apiVersion: apps/v1
kind: StatefulSet
metadata: {name: db, namespace: shop}
spec:
  serviceName: db
  selector: {matchLabels: {app: db}}
  template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}
---
{apiVersion: policy/v1, kind: PodDisruptionBudget, metadata: {name: db, namespace: shop}, spec: {minAvailable: 1, selector: {matchLabels: {app: db}}}}
---
apiVersion: apps/v1
kind: DaemonSet
metadata: {name: agent}
spec:
  selector: {matchLabels: {app: agent}}
  template: {metadata: {labels: {app: agent}}, spec: {tolerations: [{operator: Exists}], containers: [{name: agent, image: agent}]}}
)");
  scratch.write("mine.yaml",
                "topology: {etcd: 1, control_plane: 1, workers: 2}\nimages: {'*': stand_in}\ninstall: [{file: ./app.yaml}]\n" + rest);
  return check::judge(run(scenario::load_scenario(scratch.path("mine.yaml")), 1).texts, "mine");
}

TEST(UsersPods, AStatefulPodMayMoveOnlyFromAMachineWithoutPower) {
  const std::string then =
      ", name: loss, target: {pods: app=db, namespace: shop}, duration: 3m}, {after: 70s, kind: out_of_service, target: same_as_loss, "
      "duration: 1m}]\n";
  const check::Judgement off = judged_with_application("faults: [{kind: power_off" + then),
                         cut = judged_with_application("faults: [{kind: partition" + then);
  EXPECT_EQ(named(off, "single_writer").reason, "1 stateful pod and 1 move, none with an overlap");
  EXPECT_EQ(name(named(off, "planes_respected").verdict), "pass") << reasons(off);
  EXPECT_EQ(name(named(cut, "single_writer").verdict), "fail") << reasons(cut);
}

TEST(UsersPods, AStatefulPodMayMoveOnceItsKubeletHasStoppedIt) {
  const check::Judgement judgement =
      judged_with_application("faults: [{kind: partition, target: {pods: app=db, namespace: shop}, duration: 6m}]\n");
  EXPECT_EQ(name(named(judgement, "single_writer").verdict), "pass") << reasons(judgement);
}

TEST(UsersPods, TheirBudgetsAreJudged) {
  const check::Judgement judgement = judged_with_application(
      "faults: [{at: 2s, kind: patch, object: {kind: StatefulSet, namespace: shop, name: db}, patch: {spec: {replicas: 0}}}]\nexpect: "
      "{guarantees: [disruption_budget_kept]}\n");
  EXPECT_EQ(name(named(judgement, "disruption_budget_kept").verdict), "fail") << reasons(judgement);
}

}  // namespace skidpad::cli::users_pods_sim_test
