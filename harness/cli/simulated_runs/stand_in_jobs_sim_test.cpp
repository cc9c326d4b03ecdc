// What a run does about the Secrets that a Job would create if it were no stand-in.
#include <gmock/gmock.h>

#include <fstream>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad::cli::stand_in_jobs_sim_test {
namespace {

/// A CronJob needs a Secret, and a Job may create that resource.
check::Judgement judged_with_rights_for(const std::string& resource) {
  const runtime::ScratchFolder folder;
  std::ofstream(folder.path() + "/objects.yaml") << R"(
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata: {name: maker}
rules: [{apiGroups: [''], verbs: [create], resources: [)" +
                                                        resource + R"(]}]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: maker}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: Role, name: maker}
subjects: [{kind: ServiceAccount, name: default}]
---
apiVersion: batch/v1
kind: Job
metadata: {name: maker}
spec: {template: {spec: {restartPolicy: Never, containers: [{name: j, image: j}]}}}
---
apiVersion: batch/v1
kind: CronJob
metadata: {name: user}
spec: {schedule: '0 0 29 2 *', jobTemplate: {spec: {template: {spec: {restartPolicy: Never,
  containers: [{name: j, image: j, env: [{name: A, valueFrom: {secretKeyRef: {name: made, key: a}}}]}]}}}}}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: db}
spec: {selector: {matchLabels: {app: db}}, template: {metadata: {labels: {app: db}}, spec: {containers: [{name: db, image: db}]}}}
)";
  std::ofstream(folder.path() + "/s.yaml") << R"(topology: {control_plane: 1, workers: 2}
images: {'*': stand_in}
install: [./objects.yaml]
faults: [{kind: delete_pods, target: {pods: app=db}}]
expect: {guarantees: [references_resolved]}
)";
  return check::judge(history::decode_run(run(scenario::load_scenario(folder.path() + "/s.yaml"), 1).texts, "s"));
}

TEST(StandInJobs, GetPlaceholdersOnlyIfTheyMayCreateSecrets) {
  const check::Judgement allowed = judged_with_rights_for("secrets");
  EXPECT_EQ(allowed.verdict, check::Verdict::pass) << allowed.summary;
  EXPECT_THAT(allowed.untested, ::testing::Contains(::testing::HasSubstr("Secret default/made: it is a placeholder")));
  const check::Judgement forbidden = judged_with_rights_for("pods");
  EXPECT_EQ(forbidden.verdict, check::Verdict::fail);
  EXPECT_THAT(forbidden.summary, ::testing::HasSubstr("references_resolved"));
}

}  // namespace
}  // namespace skidpad::cli::stand_in_jobs_sim_test
