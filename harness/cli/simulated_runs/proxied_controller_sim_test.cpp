// Whole runs with `controllers.own`. Two operators with two replicas each share one node, one program and their labels.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/client/kubernetes/informer.hpp"
#include "harness/client/kubernetes/leader_elector.hpp"

namespace skidpad::cli::proxied_controller_sim_test {

using runtime::Task;
using runtime::text_at;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

Task<void> grant_request(client::KubernetesClient& api) {
  client::Informer requests(api, client::types::config_maps, {.namespace_name = "default", .field_selector = "metadata.name=wish"});
  runtime::TaskGroup watching(co_await runtime::CurrentStop());
  watching.spawn("wishes", requests.run());
  while (requests.store().size() == 0) co_await requests.changed().wait();
  const Json patch = {{"data", {{"granted", "yes"}}}};
  (void)co_await api.patch(client::types::config_maps, "default", "wish", client::PatchType::merge, patch);
}

Task<void> write_for_ever(client::KubernetesClient& api, std::string name) {
  runtime::TaskGroup beside(co_await runtime::CurrentStop());
  beside.spawn("wish", grant_request(api));
  for (;;) {
    for (const char* step : {"one", "two"}) {
      const Json patch = {{"stringData", {{name, std::string("classified-") + step}}}};
      (void)co_await api.patch(client::types::secrets, "default", "work", client::PatchType::merge, patch);
      co_await api.runtime().sleep_for(2s);
    }
  }
}

Task<int> operate(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  client::KubernetesClient api(runtime, client::in_cluster_kubeconfig(runtime).value());
  client::LeaderElector elector(api, {.lease_namespace = "default", .lease_name = arguments.back()});
  const std::function<Task<void>()> lead = std::bind_front(write_for_ever, std::ref(api), arguments.back());
  co_await elector.run(lead);
  co_return 1;
}

std::string manifests() {
  std::string text = R"({apiVersion: v1, kind: Secret, metadata: {name: work}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: all}, subjects: [{kind: ServiceAccount, name: default, namespace: default}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}
)";
  for (const std::string name : {"fencer", "other"}) {
    text += "---\n{apiVersion: apps/v1, kind: Deployment, metadata: {name: " + name +
            "}, spec: {replicas: 2, selector: {matchLabels: {app: manager}}, template: {metadata: {labels: {app: manager}}, " +
            "spec: {containers: [{name: manager, image: 'skidpad/workload:1', args: [" + name + "]}]}}}}\n";
  }
  return text;
}

struct Trial {
  explicit Trial(const std::string& faults,
                 const std::string& other = "{name: other, deployment: default/other, limits: {periodic: [secrets]}}") {
    const testing::Scratch scratch;
    scratch.write("operators.yaml", manifests());
    scratch.write("own.yaml",
                  "topology: {etcd: 1, control_plane: 1, workers: 1}\ninstall: [./operators.yaml]\nsteady_state: {nodes_ready: all}\n"
                  "controllers: {own: [{name: fencer, deployment: default/fencer, limits: {periodic: [secrets]}}, " +
                      other + "]}\nfaults: [" + faults + "]\n");
    texts = run(scenario::load_scenario(scratch.path("own.yaml")), 1, {{"workload", operate}}).texts;
    record = history::decode_run(texts, "own");
  }

  std::vector<history::Event> calls(const std::string& controller, const std::string& injected) const {
    std::vector<history::Event> found;
    for (const history::Event& event : record.events) {
      if (event.kind == "call" && event.subject == controller && text_at(event.fields, {"injected"}) == injected) found.push_back(event);
    }
    return found;
  }

  void expect_pass() const {
    const check::Judgement judgement = check::judge(record);
    EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  }

  history::RunTexts texts;
  history::RunRecord record;
};

TEST(ProxiedController, IsKilledAtItsSecondWriteAndNoOtherProcessIs) {
  const Trial trial("{kind: kill_at_write, process: fencer, write: 2}");
  trial.expect_pass();
  const auto held = trial.calls("fencer", "hold_after");
  ASSERT_EQ(held.size(), 1U);
  const history::FaultInterval fault = history::fault_intervals(trial.record.events).at(0);
  const auto is_earlier_write = [&](const history::Event& call) {
    return text_at(call.fields, {"verb"}) == "patch" && call.time > fault.injected && call.time < held[0].time;
  };
  EXPECT_EQ(std::ranges::count_if(trial.calls("fencer", ""), is_earlier_write), 1);
  EXPECT_THAT(fault.blast_radius, ::testing::Contains("Pod/default/" + text_at(held[0].fields, {"pod"})));
  EXPECT_THAT(fault.witnesses.at(0).evidence, ::testing::MatchesRegex("[^;]* is gone"));
  EXPECT_NE(trial.texts.trace.find("no pod renews the Lease default/fencer"), std::string::npos);
  EXPECT_EQ(trial.texts.trace.find("no pod renews the Lease default/other"), std::string::npos);
  EXPECT_EQ(trial.texts.trace.find("classified"), std::string::npos);
  EXPECT_TRUE(trial.texts.trace == Trial("{kind: kill_at_write, process: fencer, write: 2}").texts.trace);
}

TEST(ProxiedController, IsKilledAtAWriteThatAStepCausesInEitherOrder) {
  const std::string kill = "{kind: kill_at_write, process: fencer}",
                    step = "{kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: wish}}}";
  for (const std::string& faults : {kill + ", " + step, step + ", " + kill}) {
    const Trial trial(faults);
    trial.expect_pass();
    EXPECT_EQ(text_at(trial.calls("fencer", "hold_after").at(0).fields, {"name"}), "wish") << faults;
  }
}

TEST(ProxiedController, MeetsEachTroubleAloneAndWithAWitness) {
  std::string faults = "{kind: kill_process, process: other, target: other_leader}";
  const std::vector<std::string> of_calls{"conflict", "throttled", "failing", "timed_out", "answer_lost"};
  for (const std::string& how : of_calls) {
    faults += ", {after: 6s, kind: disturb_calls, process: fencer, calls: patch secrets, duration: 5s, how: " + how + "}";
  }
  for (const std::string how : {"lists_late", "pages_expire", "events_late", "events_stop"}) {
    faults += ", {after: 6s, kind: disturb_calls, process: fencer, duration: 5s, how: " + how + "}";
  }
  const Trial trial(faults);
  trial.expect_pass();
  for (const std::string& how : of_calls) {
    EXPECT_FALSE(trial.calls("fencer", how).empty()) << how;
    EXPECT_TRUE(trial.calls("other", how).empty()) << how;
  }
}

TEST(ProxiedController, LosesItsLeaseWhenItIsFrozenOrKilledAtAWrite) {
  for (const std::string kind : {"stop_at_write", "stop_at_each_write", "kill_at_each_write"}) {
    const Trial trial("{kind: " + kind + ", process: fencer, write_is: lost, duration: 40s}");
    std::set<std::string> holders;
    for (const history::Event& call : trial.calls("fencer", "")) holders.insert(text_at(call.fields, {"holder"}));
    holders.erase("");
    EXPECT_EQ(holders.size(), 2U) << kind;
    trial.expect_pass();
  }
}

TEST(ProxiedController, IsFollowedToAnotherNodeOnlyWithinTheBlastRadius) {
  for (const std::size_t allowed : {1U, 2U}) {
    const testing::Scratch scratch;
    std::string apart = manifests();
    apart.insert(apart.find("containers:"),
                 "affinity: {podAntiAffinity: {requiredDuringSchedulingIgnoredDuringExecution: [{topologyKey: kubernetes.io/hostname, "
                 "labelSelector: {matchLabels: {app: manager}}}]}}, ");
    scratch.write("fencer.yaml", apart.substr(0, apart.rfind("---")));
    scratch.write("own.yaml",
                  "topology: {etcd: 1, control_plane: 1, workers: 2}\ninstall: [./fencer.yaml]\nsteady_state: {nodes_ready: all}\n"
                  "controllers: {own: [{name: fencer, deployment: default/fencer, limits: {periodic: [secrets]}}]}\n"
                  "faults: [{kind: disturb_calls, process: fencer, calls: patch secrets, how: failing, duration: 60s}, {after: 6s, kind: "
                  "stop_process, process: fencer, duration: 50s}]\n"
                  "blast_radius: {roles: [worker], nodes: " +
                      std::to_string(allowed) + "}\n");
    const history::RunRecord record =
        history::decode_run(run(scenario::load_scenario(scratch.path("own.yaml")), 1, {{"workload", operate}}).texts, "own");
    std::set<std::string> hit;
    for (const history::Event& event : record.events) {
      if (event.kind == "call" && text_at(event.fields, {"injected"}) == "failing") hit.insert(text_at(event.fields, {"node"}));
    }
    EXPECT_EQ(hit.size(), allowed);
  }
}

TEST(ProxiedController, GetsNoAnswerWhileItsNodeCannotReachTheApi) {
  for (const std::string fault : {"partition, target: fencer_leader", "power_off, target: one_control_plane"}) {
    const Trial trial("{kind: " + fault + ", duration: 40s}");
    trial.expect_pass();
    const runtime::Duration begun = history::fault_intervals(trial.record.events).at(0).injected;
    const auto answers_between = [&](runtime::Duration from, runtime::Duration to) {
      return std::ranges::count_if(trial.calls("fencer", ""), [&](const history::Event& call) {
        return call.time > from && call.time < to && runtime::integer_at(call.fields, {"status"}) != 0;
      });
    };
    EXPECT_EQ(answers_between(begun + 1s, begun + 40s), 0) << fault;
    EXPECT_GT(answers_between(begun + 40s, runtime::Duration::max()), 0) << fault;
  }
}

TEST(ProxiedController, LeavesAGapWhereAPodLosesTheProxy) {
  const Trial trial(
      "{kind: patch, object: {kind: Deployment, name: fencer}, patch: {spec: {template: {metadata: {annotations: {skidpad.dev/proxy: "
      "elsewhere}}}}}}");
  const check::Judgement judgement = check::judge(trial.record);
  EXPECT_EQ(judgement.verdict, check::Verdict::unknown);
  EXPECT_THAT(reasons(judgement), HasSubstr("ran without the proxy"));
}

TEST(ProxiedController, IsRefusedWithFileAndLineWhereItNamesNothing) {
  const std::string kill = "{kind: kill_process, process: fencer}",
                    disturb = "{kind: disturb_calls, process: fencer, how: failing, duration: 5s, calls: ";
  const auto refusal = [](const Trial& trial) {
    return history::fault_intervals(trial.record.events).empty() ? trial.texts.trace.substr(trial.texts.trace.size() - 600)
                                                                 : "a fault was made";
  };
  EXPECT_THAT(refusal(Trial(kill, "{name: other, deployment: default/otter}")),
              ::testing::ContainsRegex("own.yaml:4:.*there is no Deployment default/otter"));
  EXPECT_THAT(refusal(Trial(disturb + "patch secret}")), ::testing::ContainsRegex("own.yaml:5:.*did you mean .*secrets"));
  EXPECT_THAT(refusal(Trial(disturb + "patch secrets/status}")), HasSubstr("has no subresource"));
  EXPECT_THROW(Trial(kill, "{name: etcd, deployment: default/other}"), scenario::ScenarioError);
  EXPECT_THROW(Trial(kill, "{name: other, deployment: default/fencer}"), scenario::ScenarioError);
  EXPECT_THROW(Trial("{kind: kill_process, process: nobody}"), scenario::ScenarioError);
}

}  // namespace skidpad::cli::proxied_controller_sim_test
