// Operators that are not built on client-go: the examples in Python and Java, and shell scripts with one habit each.
#include <gmock/gmock.h>
#include <unistd.h>

#include <filesystem>
#include <fstream>

#include "harness/operators/trials/ledger.hpp"
#include "harness/runtime/real/host_command.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"

namespace skidpad::operators::any_operator_test {
namespace {

namespace fs = std::filesystem;
using ::testing::Contains;
using ::testing::Field;
using ::testing::HasSubstr;

class AnyOperator : public ::testing::Test {
 protected:
  void SetUp() override {
    if (::geteuid() != 0) GTEST_SKIP() << "needs root";
  }

  runtime::HostCommandEnd skidpad(std::vector<std::string> words) {
    words.insert(words.begin(), SKIDPAD_BINARY_DIR "/skidpad");
    words.insert(words.end(), {"--out=" + out_, "--quiet"});
    const std::string path = (examples_ / "bin/python/bin").string() + ":" + std::getenv("PATH");
    auto end = runtime::run_host_command({.words = words,
                                          .environment = {{"SKIDPAD_STATE", scratch_.path("state")}, {"PATH", path}},
                                          .time_max = std::chrono::minutes(12)})
                   .value();
    std::cout << end.output << end.error_output;
    return end;
  }

  int explore(const std::string& file, const std::string& only) {
    return skidpad({"explore", file, "--for=11m", "--confirm-on=none", "--jobs=3", "--only=" + only}).code;
  }

  void expect_each_kind_of_trial_to_pass(const std::string& file, bool holds_lease) {
    const std::string write = "`patch configmaps default/hello` in step 1";
    std::map<std::string, std::string> trials{{"killed", "operator is killed after " + write},
                                              {"fails", "operator gets an error for " + write},
                                              {"unanswered", "operator gets a timeout for " + write},
                                              {"conflict", "greetings.example.com/status default/hello` that sets status.text in step 1"},
                                              {"late_view", "greetings.example.com/status default/hello` that sets status.text in step 1"},
                                              {"down", "operator is down during step 2"},
                                              {"old_view", "of greetings.example.com from before step 2"},
                                              {"unseen", "greetings.example.com from step 3 to the end of step 4"}};
    if (holds_lease) trials["frozen"] = "operator is frozen after " + write;
    std::string only;
    for (const auto& [how, name] : trials) only += (only.empty() ? "" : ",") + how + ":" + name;
    EXPECT_EQ(explore(examples_ / "greeter" / file, only), 0);
    const Ledger ledger = read_ledger(out_);
    for (const auto& [how, name] : trials) {
      EXPECT_THAT(ledger.trials,
                  Contains(AllOf(Field(&TrialEntry::name, HasSubstr(name)), Field(&TrialEntry::state, std::string(trial_state::passed)))))
          << name;
    }
    EXPECT_GE(std::ranges::count(ledger.trials, trial_state::passed, &TrialEntry::state), std::ssize(trials));
  }

  /// A scenario for the greeter's manifests, in which this script is the operator. It calls by `api METHOD PATH [BODY]`.
  std::string scenario_of(const std::string& script, const std::string& trial = "{}", const std::string& more_images = "",
                          const std::string& more_install = "") {
    const std::string program = scratch_.write("operator.sh", R"sh(#!/bin/sh
account=/var/run/secrets/kubernetes.io/serviceaccount server=$KUBERNETES_SERVICE_HOST:$KUBERNETES_SERVICE_PORT
api() { curl -sf --noproxy '*' --cacert $account/ca.crt -H "Authorization: Bearer $(cat $account/token)" -H 'Content-Type: application/json' -X "$1" "https://$server$2" ${3:+-d "$3"} >/dev/null; }
await_greeting() { until api GET /apis/example.com/v1/namespaces/default/greetings/hello; do sleep 1; done; }
create() { api POST /api/v1/namespaces/default/configmaps "{\"metadata\": {\"name\": \"$1\"}}"; }
)sh" + script + "\nexec sleep infinity\n");
    fs::permissions(program, fs::perms::owner_exec, fs::perm_options::add);
    const std::string folder = examples_ / "greeter";
    return scratch_.write(
        "script.yaml", "topology: {etcd: 1, control_plane: 1, workers: 1}\nimages: {\"example.com/greeter*\": ./operator.sh" + more_images +
                           "}\ninstall: [" + folder + "/config.yaml" + more_install +
                           "]\ncontrollers: {own: [{name: operator, deployment: greeter/greeter}]}\nfaults: [{kind: apply, file: " +
                           folder + "/greeting.yaml}]\ntrial: " + trial + "\n");
  }

  const fs::path examples_ = SKIDPAD_SOURCE_DIR "/examples";
  scenario::ScenarioFolder scratch_;
  const std::string out_ = scratch_.path("out");
};

TEST_F(AnyOperator, InPythonGetsEachKindOfTrial) {
  if (!fs::exists(examples_ / "bin/python/installed")) GTEST_SKIP() << "needs kopf, which ./dev examples installs";
  expect_each_kind_of_trial_to_pass("python.yaml", false);
}

TEST_F(AnyOperator, InJavaGetsEachKindOfTrial) {
  if (!fs::exists(examples_ / "bin/greeter/dependency")) GTEST_SKIP() << "needs the program that ./dev examples builds with Maven";
  expect_each_kind_of_trial_to_pass("java.yaml", true);
}

TEST_F(AnyOperator, ThatPassesTheProxyByHasNoVerdict) {
  const auto end = skidpad({"run", scenario_of("await_greeting; create a; server=10.96.0.1; create b"), "--driver=process"});
  EXPECT_EQ(end.code, 2);
  EXPECT_THAT(end.output, HasSubstr("/api/v1/namespaces/default/configmaps"));
}

TEST_F(AnyOperator, WithALeaseForItsApplicationGetsTrialsButNotMistypedOnes) {
  const std::string lease = R"(api POST /apis/coordination.k8s.io/v1/namespaces/default/leases '{"metadata": {"name": "app"}, )"
                            R"("spec": {"leaseDurationSeconds": 1}}')";
  const std::string file = scenario_of("await_greeting; " + lease + " && create a", "{patience: 8s}");
  EXPECT_EQ(explore(file, "killed:default/a,killed:mistyped"), 2);
  const Ledger ledger = read_ledger(out_);
  EXPECT_THAT(ledger.trials, Contains(AllOf(Field(&TrialEntry::name, HasSubstr("default/a")),
                                            Field(&TrialEntry::state, std::string(trial_state::passed)))));
  EXPECT_THAT(ledger.trials, Contains(AllOf(Field(&TrialEntry::name, "--only killed:mistyped"),
                                            Field(&TrialEntry::state, std::string(trial_state::unknown)))));
}

TEST_F(AnyOperator, WhoseClientRepeatsCallsStillMeetsTheError) {
  const std::string library = R"sh(curl() { command curl -A fabric8-kubernetes-client/7 "$@"; }
patiently() { for try in $(seq 11); do "$@" && return; sleep 0.6; done; false; }
await_greeting; )sh";
  for (const auto& [work, code] : {std::pair("patiently create a", 1), std::pair("until patiently create a; do sleep 1; done", 0)}) {
    const std::string file = scenario_of(
        library + work, "{patience: 5s, disturb: [{how: fails, process: operator, step: 1, call: create configmaps default/a}]}");
    fs::remove_all(out_);
    const auto end = skidpad({"run", file, "--driver=process"});
    EXPECT_EQ(end.code, code) << work;
    EXPECT_EQ(end.output.find("configmaps default/a is absent") != std::string::npos, code == 1) << work;
  }
}

TEST_F(AnyOperator, ThatCrashesAtItsStartIsQuoted) {
  const std::string file = scenario_of("echo starting; echo 'error: no licence file'; echo bye; exit 3");
  std::ofstream(file, std::ios::app) << "steady_state: {within: 20s}\n";
  const auto end = skidpad({"run", file, "--driver=process"});
  EXPECT_EQ(end.code, 2);
  EXPECT_THAT(end.output, HasSubstr("operator exits with code 3: error: no licence file"));
}

TEST_F(AnyOperator, ThatCrashesAtItsStartIsQuotedWhileAnExplorationWaits) {
  const auto end = skidpad({"explore", scenario_of("echo 'error: no licence file'; exit 3"), "--for=90s", "--jobs=1", "--confirm-on=none"});
  EXPECT_EQ(end.code, 2);
  EXPECT_THAT(end.error_output, HasSubstr("operator exits with code 3: error: no licence file; the run goes on waiting"));
}

TEST_F(AnyOperator, ThatEmptiesItsStoreWhenItResumesLosesData) {
  if (runtime::find_on_path("redis-server").empty()) GTEST_SKIP() << "needs redis-server";
  scratch_.write("store.yaml", R"(apiVersion: v1
kind: Pod
metadata: {name: store, labels: {app: store}}
spec: {containers: [{name: redis, image: redis, command: [redis-server, --protected-mode, "no", --save, ""]}]}
---
{apiVersion: v1, kind: Service, metadata: {name: store}, spec: {selector: {app: store}, ports: [{port: 6379}]}}
)");
  const std::string file = scenario_of("await_greeting; create a || redis-cli -h store.default FLUSHALL; create b",
                                       "{disturb: [{how: killed, process: operator, step: 1, call: create configmaps default/a}]}",
                                       ", redis: redis-server", ", ./store.yaml");
  std::ofstream(file, std::ios::app)
      << "data: {add: 'redis-cli -e SADD values {value}', read: redis-cli SMEMBERS values, replicas: {pods: app=store}}\n";
  const auto end = skidpad({"run", file, "--driver=process"});
  EXPECT_EQ(end.code, 1);
  EXPECT_THAT(end.output, HasSubstr("acknowledged writes are lost"));
}

TEST_F(AnyOperator, ThatPutsWorkOffGetsTrialsOfThatWork) {
  EXPECT_EQ(explore(scenario_of("await_greeting; create now; sleep 18; create later"), "killed:later"), 0);
  const Ledger ledger = read_ledger(out_);
  EXPECT_GT(ledger.pause_seconds, 0);
  EXPECT_THAT(ledger.trials, Contains(AllOf(Field(&TrialEntry::name, HasSubstr("default/later")),
                                            Field(&TrialEntry::state, std::string(trial_state::passed)))));
}

}  // namespace
}  // namespace skidpad::operators::any_operator_test
