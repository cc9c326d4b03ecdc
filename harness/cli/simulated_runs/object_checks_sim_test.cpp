// Whole runs whose verdict depends on a user's objects.
#include <gmock/gmock.h>

#include <fstream>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad::cli::object_checks_sim_test {

using check::Verdict;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

/// @param kind  of shop/db, which has two pods
check::Judgement judged(const std::string& kind, const std::string& rest, int control_plane = 1) {
  const runtime::ScratchFolder folder;
  std::ofstream(folder.path() + "/db.yaml") << "{apiVersion: v1, kind: Namespace, metadata: {name: shop}}\n---\napiVersion: apps/v1\nkind: "
                                            << kind << R"(
metadata: {name: db, namespace: shop}
spec: {replicas: 2, minReadySeconds: 30, selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db, readinessProbe: {tcpSocket: {port: 1}}}]}}}
)";
  std::ofstream(folder.path() + "/s.yaml") << "topology: {control_plane: " << control_plane
                                           << ", workers: 2}\nimages: {'*': stand_in}\ninstall: [{file: db.yaml}]\ndeadline: 8m\n"
                                           << rest;
  return check::judge(history::decode_run(run(scenario::load_scenario(folder.path() + "/s.yaml"), 1).texts, "s"));
}

const std::string node_lost =
    "steady_state: {objects: [{kind: po, namespace: shop, count_min: 1}]}\nfaults: [{kind: power_off, target: {pods: app=db, namespace: "
    "shop, count: 1}}]\n";
const std::string pod_lost = "faults: [{kind: delete_pods, target: {pods: app=db, namespace: shop, count: 1}}]\n";

TEST(ObjectChecks, AStatefulSetOnALostNodeFailsWithItsPod) {
  const check::Judgement judgement = judged("StatefulSet", node_lost);
  EXPECT_EQ(judgement.verdict, Verdict::fail);
  EXPECT_THAT(judgement.summary, ::testing::ContainsRegex(R"(StatefulSet shop/db \(1 of 2 ready\): pod shop/db-. stays Terminating)"));
}

TEST(ObjectChecks, ADeploymentRecoversWithoutItsNode) {
  const check::Judgement judgement = judged("Deployment", node_lost);
  EXPECT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
  EXPECT_GT(judgement.recovery.recovery_time, 5min);
}

TEST(ObjectChecks, TheirTimesAreJudged) {
  const check::Judgement judgement = judged("Deployment", pod_lost + R"(expect:
  recovered_within: 20s
  detected_within: 5s
  objects:
    - {kind: deploy, name: db, always: true}
    - {kind: Deployment.apps, name: db, within: 20s}
    - {kind: ConfigMap, name: none, within: 1m}
    - {kind: deployments, name: db, within: 50s}
    - {kind: Pod, selector: app=db, ready: true, count_min: 1, always: true}
)");
  EXPECT_EQ(named(judgement, "recovery_within_limit").verdict, Verdict::fail);
  EXPECT_EQ(named(judgement, "detected_in_time").verdict, Verdict::pass);
  std::vector<std::string> evidence;
  for (const auto& violation : named(judgement, "objects_as_expected").violations) evidence.push_back(violation.evidence);
  EXPECT_THAT(evidence, ::testing::ElementsAre(HasSubstr("[0] must always hold"), HasSubstr("[1] must hold from"),
                                               HasSubstr("ConfigMap none (not found)")));
}

TEST(ObjectChecks, AnAbsentApiIsNoEvidence) {
  const check::Judgement judgement = judged("Deployment",
                                            "faults: [{kind: stop_process, process: etcd, target: etcd_leader, duration: 30s}]\nexpect: "
                                            "{objects: [{kind: Job, count: 0, always: true}]}");
  EXPECT_EQ(named(judgement, "objects_as_expected").verdict, Verdict::unknown);
  EXPECT_THAT(named(judgement, "objects_as_expected").reason, HasSubstr("cannot be read"));
}

TEST(ObjectChecks, AnotherServerIsAskedWhenOneIsCutOff) {
  const check::Judgement judgement = judged(
      "Deployment",
      "faults: [{kind: partition, target: control_plane_0, duration: 1m}]\nexpect: {objects: [{kind: deploy, name: db, always: true}]}", 3);
  EXPECT_EQ(named(judgement, "objects_as_expected").verdict, Verdict::pass) << reasons(judgement);
}

TEST(ObjectChecks, WhatStepsDeleteLeavesTheSteadyState) {
  const check::Judgement judgement = judged(
      "Deployment",
      "faults: [{kind: delete, object: {kind: Namespace, name: shop}}]\nexpect: {objects: [{kind: Pod, namespace: shop, count: 0}]}");
  EXPECT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
}

TEST(ObjectChecks, AFailedJobStaysFailedAfterItsCleanup) {
  const check::Judgement judgement = judged("Deployment", R"(faults:
  - kind: apply
    object:
      apiVersion: batch/v1
      kind: Job
      metadata: {name: migrate}
      spec: {ttlSecondsAfterFinished: 5, activeDeadlineSeconds: 10, template: {spec: {restartPolicy: Never, nodeSelector: {disk: none}, containers: [{name: db, image: db}]}}}
)");
  EXPECT_EQ(judgement.verdict, Verdict::fail);
  EXPECT_THAT(named(judgement, "steady_state_after").reason, HasSubstr("has failed and was removed"));
}

TEST(ObjectChecks, AnUpperLimitInAnUnknownNamespaceIsRefused) {
  const check::Judgement judgement =
      judged("Deployment", pod_lost + "expect: {objects: [{kind: Pod, namespace: shpo, ready: false, count: 0}]}");
  EXPECT_TRUE(judgement.faults.empty());
  EXPECT_THAT(reasons(judgement), HasSubstr("expect.objects[0].namespace: the cluster has no namespace shpo"));
}

TEST(ObjectChecks, ASelectorThatMatchesNothingIsRefused) {
  const check::Judgement judgement =
      judged("Deployment", pod_lost + "steady_state: {within: 1m, objects: [{kind: Pod, selector: app=bd}]}");
  EXPECT_TRUE(judgement.faults.empty());
  EXPECT_THAT(reasons(judgement), HasSubstr("steady_state.objects[0].selector: matches nothing"));
}

TEST(ObjectChecks, KilledStandInsAreSeenUnready) {
  const check::Judgement judgement = judged("Deployment", R"(faults: [{kind: kill_process, target: {pods: app=db}}]
expect: {objects: [{kind: Pod, selector: app=db, ready: true, count_min: 1, always: true}]})");
  EXPECT_EQ(named(judgement, "objects_as_expected").verdict, Verdict::fail) << reasons(judgement);
}

TEST(ObjectChecks, AnUnknownKindIsRefusedBeforeAnyFault) {
  const check::Judgement judgement = judged("Deployment", pod_lost + "steady_state: {objects: [{kind: StatefulSett, count: 0}]}");
  EXPECT_TRUE(judgement.faults.empty());
  EXPECT_THAT(reasons(judgement),
              HasSubstr(R"(steady_state.objects[0].kind: the cluster serves no kind "StatefulSett", did you mean "StatefulSet"?)"));
}

}  // namespace skidpad::cli::object_checks_sim_test
