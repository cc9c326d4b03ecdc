#include "harness/scenario/objects/readiness.hpp"

#include <gtest/gtest.h>

#include "harness/runtime/yaml.hpp"

namespace skidpad::scenario::readiness_test {

TEST(Readiness, FollowsTheRulesOfEachKind) {
  const struct {
    std::string api_version, kind, rest, expected;
  } rows[] = {
      {"v1", "ConfigMap", "data: {}", "ready"},
      {"v1", "ConfigMap", "metadata: {deletionTimestamp: '2020-01-01T00:00:00Z'}", "Terminating"},
      {"apps/v1", "Deployment", "status: {}", "0 of 1 ready"},
      {"apps/v1", "Deployment", "status: {replicas: 2, readyReplicas: 1, updatedReplicas: 1, availableReplicas: 1}", "2 pods instead of 1"},
      {"apps/v1", "Deployment",
       "status: {replicas: 1, readyReplicas: 1, updatedReplicas: 1, availableReplicas: 1, conditions: [{type: Available, status: 'True'}]}",
       "ready"},
      {"apps/v1", "Deployment", "status: {conditions: [{type: Progressing, reason: ProgressDeadlineExceeded}]}", "failed"},
      {"apps/v1", "StatefulSet", "spec: {replicas: 2}, status: {readyReplicas: 2, updatedReplicas: 1}", "1 of 2 updated"},
      {"apps/v1", "StatefulSet",
       "spec: {replicas: 2, updateStrategy: {rollingUpdate: {partition: 1}}}, status: {readyReplicas: 2, updatedReplicas: 1}", "ready"},
      {"apps/v1", "StatefulSet", "spec: {replicas: 2, updateStrategy: {type: OnDelete}}, status: {readyReplicas: 1}", "1 of 2 ready"},
      {"apps/v1", "DaemonSet", "status: {desiredNumberScheduled: 0}", "no status yet"},
      {"v1", "Pod", "status: {phase: Running}", "not Ready"},
      {"v1", "Pod", "status: {phase: Failed}", "failed"},
      {"v1", "PersistentVolumeClaim", "status: {phase: Lost}", "Lost"},
      {"batch/v1", "Job", "status: {active: 1}", "0 of 1 completed"},
      {"apiextensions.k8s.io/v1", "CustomResourceDefinition", "status: {}", "no condition Established"},
      {"a.io/v1", "Deployment", "spec: {}", "ready"},
      {"a.io/v1", "Own", "metadata: {generation: 2}, status: {observedGeneration: 1}", "its controller has not seen generation 2"},
      {"a.io/v1", "Own", "metadata: {generation: 2}, status: {conditions: [{type: Ready, status: 'True', observedGeneration: 1}]}",
       "condition Ready is of an earlier generation"},
      {"a.io/v1", "Own", "status: {conditions: [{type: Ready, status: Unknown, reason: Away}]}", "Ready=Unknown: Away"},
      {"a.io/v1", "Own", "status: {conditions: [{type: Reconciling, status: 'True'}]}", "Reconciling=True"},
      {"a.io/v1", "Own", "status: {conditions: [{type: Stalled, status: 'True'}]}", "failed"},
  };
  for (const auto& row : rows) {
    const Readiness it =
        readiness_of(runtime::parse_yaml("{apiVersion: " + row.api_version + ", kind: " + row.kind + ", " + row.rest + "}").value());
    EXPECT_EQ(it.ready ? "ready" : it.failed ? "failed" : it.message, row.expected) << row.kind << " " << row.rest;
  }
}

}  // namespace skidpad::scenario::readiness_test
