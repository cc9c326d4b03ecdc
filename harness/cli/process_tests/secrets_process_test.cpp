// A pod prints the value of an installed Secret, one that a Secret gets during the run, and a probe's token.
#include "harness/cli/command_testing.hpp"

namespace skidpad::cli::secrets_process_test {

using namespace testing;

constexpr const char* leaking_application = R"(apiVersion: v1
kind: Secret
metadata: {name: login}
stringData: {password: installed-Pw-1}
---
apiVersion: apps/v1
kind: Deployment
metadata: {name: leaky}
spec:
  selector: {matchLabels: {app: leaky}}
  template:
    metadata: {labels: {app: leaky}}
    spec:
      containers:
        - name: leaky
          image: leaky
          envFrom: [{secretRef: {name: login}}]
          readinessProbe: {exec: {command: [test, -e, /tmp/ready]}, periodSeconds: 1}
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata: {name: leaky}
roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}
subjects: [{kind: ServiceAccount, name: default, namespace: default}]
)";

/// No file of the scenario holds the generated value.
constexpr const char* leaking_program = R"SH(#!/bin/sh
generated=$(echo generated Pw 2 | tr ' ' -) account=/var/run/secrets/kubernetes.io/serviceaccount
until curl --silent --fail --output /dev/null --cacert $account/ca.crt --header "Authorization: Bearer $(cat $account/token)" \
  --json "{\"metadata\": {\"name\": \"generated\"}, \"stringData\": {\"password\": \"$generated\"}}" \
  "https://$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT/api/v1/namespaces/default/secrets"; do sleep 0.1; done
echo "leaks: $password $generated $(echo probes Pw 3 | tr ' ' -)"
touch /tmp/ready
exec sleep 600
)SH";

constexpr const char* leaking_scenario = R"(topology: {type: standalone}
images: {leaky: ./leaky.sh}
install: [{file: ./leaky.yaml, namespace: default}]
probes: [{name: login, kind: command, command: "true", secret_env: {TOKEN: {env: THE_TOKEN}}}]
steady_state: {hold: 1s}
faults: [{kind: kill_process, target: any_node, process: kube_proxy, duration: 3s}]
)";

class LeakedSecrets : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
    scratch_.write("leaky.yaml", leaking_application);
    fs::permissions(scratch_.write("leaky.sh", leaking_program), fs::perms::owner_all);
    run_.emplace(scratch_,
                 std::vector<std::string>{skidpad, "run", scratch_.write("leaks.yaml", leaking_scenario), "--driver=process",
                                          "--out=" + scratch_.path("run")},
                 with_token_);
    ASSERT_TRUE(run_->wait_for_message("kill_process on")) << run_->error();
  }
  /// The lines with the word "leaks:" below a folder, each once.
  std::string leaks_in(const std::string& folder) const {
    return Command(of_shell_, {"/bin/sh", "-c", "grep -rIhoE 'leaks: [^ $]+ [^ ]+ [^ ]+$' " + scratch_.path(folder) + " | sort -u"})
        .wait()
        .out;
  }

  Scratch scratch_, of_shell_;
  CommandOptions with_token_{.environment = {{"THE_TOKEN", "probes-Pw-3"}}};
  std::optional<Command> run_;
};

constexpr const char* hidden_leaks = "leaks: ************** ************** ***********\n";

TEST_F(LeakedSecrets, AreHiddenInLogsAndInBundlesOfRunsThatKeptThem) {
  EXPECT_EQ(run_->wait().code, 0) << run_->error();
  EXPECT_EQ(leaks_in("run"), hidden_leaks);

  scratch_.write("run/logs/earlier.log", "leaks: installed-Pw-1 ************** probes-Pw-3\n");
  const Outcome packed = run_skidpad(scratch_, {"bundle", scratch_.path("run"), "--out=" + scratch_.path("bundle.tar.gz")}, with_token_);
  EXPECT_THAT(packed.error, ::testing::HasSubstr("It cannot know a secret that a program made up"));
  ASSERT_EQ(Command(of_shell_, {"/bin/sh", "-c", "mkdir unpacked && tar -C unpacked -xf bundle.tar.gz"}, {.directory = scratch_.path()})
                .wait()
                .code,
            0);
  EXPECT_EQ(leaks_in("unpacked"), hidden_leaks);
}

TEST_F(LeakedSecrets, AreHiddenAfterTheRunIsKilled) {
  run_->signal(SIGKILL);
  run_->wait();
  for (int tries = 0; tries < 600 && !traces_of(scratch_.path()).empty(); ++tries) std::this_thread::sleep_for(50ms);
  EXPECT_EQ(leaks_in("run"), hidden_leaks);
}

TEST(SecretsOfAFailedCheck, AreHiddenInItsProgressAndItsRecord) {
  const Scratch scratch;
  const std::string object = "apiVersion: example.com/v1\nkind: Login\nmetadata: {name: db}\n";
  const std::string installed = object + "spec: {password: installed-Pw-1}\n";
  scratch.write("login.yaml", R"(apiVersion: apiextensions.k8s.io/v1
kind: CustomResourceDefinition
metadata: {name: logins.example.com}
spec:
  group: example.com
  scope: Cluster
  names: {plural: logins, kind: Login}
  versions: [{name: v1, served: true, storage: true, schema: {openAPIV3Schema: {type: object, x-kubernetes-preserve-unknown-fields: true}}}]
---
)" + installed);
  scratch.write("refused.yaml", installed + "status: {conditions: [{type: Ready, status: 'False', message: refused installed-Pw-1}]}\n");
  scratch.write("assert.yaml", object + "spec: {password: expected-Pw-2}\n");
  const std::string scenario = scratch.write("check.yaml", R"(topology: {type: standalone}
install: [./login.yaml]
faults: [{kind: apply, file: ./refused.yaml}]
expect: {objects: [{assert: ./assert.yaml}]}
deadline: 30s
)");
  const Outcome run = run_skidpad(scratch, {"run", scenario, "--driver=sim", "--out=" + scratch.path("run")});
  EXPECT_EQ(run.code, 1) << run.error;
  EXPECT_THAT(run.error, ::testing::HasSubstr("refused **************"));
  EXPECT_THAT(run.out, ::testing::HasSubstr("\"*************\""));
  EXPECT_THAT(run.out + run.error, ::testing::Not(::testing::HasSubstr("-Pw-")));
  EXPECT_EQ(Command(scratch, {"/bin/grep", "-rle", "-Pw-", scratch.path("run")}).wait().out, "");
}

}  // namespace skidpad::cli::secrets_process_test
