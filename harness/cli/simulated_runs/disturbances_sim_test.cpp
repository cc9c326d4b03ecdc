// Each disturbance of a trial, as a controller experiences it. The controller copies a value that the steps set to a, b and c, and keeps a
// diary.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/client/kubernetes/leader_elector.hpp"
#include "harness/operators/running/recorded_call.hpp"

namespace skidpad::cli::disturbances_sim_test {

using client::types::config_maps;
using runtime::Task;
using runtime::text_at;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

/// A word for each start, and each value seen. After a value, ! is an error, = a copy that is right already, and ~ a wait of seconds.
std::string diary;
runtime::Duration retry_pause = 1s;

Task<void> copy_value(client::KubernetesClient& api, client::ObjectPointer request) {
  const std::string value = text_at(*request, {"data", "value"});
  diary += " " + value;
  const runtime::Instant seen = api.runtime().now();
  for (;;) {
    auto copy = co_await api.get(config_maps, "default", "copy");
    if (copy && text_at(copy.value(), {"data", "value"}) == value) {
      diary += "=";
      break;
    }
    if (copy) {
      Json outdated = copy.value();
      outdated["metadata"]["resourceVersion"] = "1";
      (void)co_await api.update(config_maps, outdated);  // fails anyway, so it must never be the call
      copy.value()["data"]["value"] = value;
      copy = co_await api.update(config_maps, copy.value());
    }
    if (copy) break;
    diary += "!";
    co_await api.runtime().sleep_for(retry_pause);
  }
  if (api.runtime().now() > seen + 3s) diary += "~";
}

Task<void> follow_request(client::KubernetesClient& api, std::string version) {
  client::ListOptions listing;
  client::WatchOptions watching;
  listing.namespace_name = watching.namespace_name = "default";
  listing.field_selector = watching.field_selector = "metadata.name=wish";
  listing.resource_version = std::move(version);
  for (;;) {
    co_await api.runtime().sleep_for(100ms);
    const auto list = co_await api.list(config_maps, listing);
    if (!list) continue;
    watching.resource_version = list.value().resource_version;
    auto watch = co_await api.watch(config_maps, watching);
    for (const auto& request : list.value().items) co_await copy_value(api, request);
    while (watch) {
      const auto event = co_await watch.value().next();
      if (!event && event.error().code == runtime::ErrorCode::gone) diary += " expired";
      if (!event || !event.value()) break;
      if (event.value()->type != client::WatchEventType::bookmark) co_await copy_value(api, event.value()->object);
    }
  }
}

Task<int> operate(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  diary += " start";
  client::KubernetesClient api(runtime, client::in_cluster_kubeconfig(runtime).value());
  client::LeaderElector elector(api, {.lease_namespace = "default", .lease_name = "copier"});
  const std::function<Task<void>()> lead = std::bind_front(follow_request, std::ref(api), arguments.back() == "cached" ? "0" : "");
  co_await elector.run(lead);
  co_return 1;
}

scenario::Scenario scenario_with(const std::string& disturbance, const std::string& lists = "cached") {
  const testing::Scratch scratch;
  scratch.write("copier.yaml", R"({apiVersion: v1, kind: ConfigMap, metadata: {name: copy}}
---
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: all}, subjects: [{kind: ServiceAccount, name: default, namespace: default}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: copier}, spec: {selector: {matchLabels: {app: copier}}, template: {metadata: {labels: {app: copier}},
 spec: {containers: [{name: manager, image: 'skidpad/workload:1', args: [)" +
                                   lists + "]}]}}}}\n");
  scratch.write("own.yaml", "trial: {patience: 5s, disturb: [{process: copier, how: " + disturbance + R"(}]}
topology: {etcd: 1, control_plane: 1, workers: 1}
install: [./copier.yaml]
steady_state: {nodes_ready: all}
controllers: {own: [{name: copier, deployment: default/copier}]}
faults:
  - {kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: wish}, data: {value: a}}}
  - {when: at_rest, kind: patch, object: {kind: ConfigMap, name: wish}, patch: {data: {value: b}}}
  - {when: at_rest, kind: patch, object: {kind: ConfigMap, name: wish}, patch: {data: {value: c}}}
)");
  return scenario::load_scenario(scratch.path("own.yaml"));
}

/// The diary, and why a fault was not made.
std::string experience_of(const scenario::Scenario& scenario) {
  diary.clear();
  const history::RunRecord record = history::decode_run(run(scenario, 1, {{"workload", operate}}).texts, "own");
  const check::Judgement judgement = check::judge(record);
  EXPECT_NE(judgement.verdict, check::Verdict::fail) << reasons(judgement);
  for (const history::Event& event : record.events) {
    if (event.kind == history::event_kind::fault_not_made) diary += "; " + text_at(event.fields, {"reason"});
  }
  for (const history::FaultInterval& fault : history::fault_intervals(record.events)) {
    EXPECT_FALSE(fault.witnesses.empty()) << fault.id;
    const auto is_copying = [&fault](const history::Event& call) {
      return text_at(call.fields, {"name"}) == "copy" && call.time > fault.injected - 100ms && call.time < fault.injected + 3s;
    };
    EXPECT_FALSE(fault.kind == "mishap_late_view" && std::ranges::any_of(record.events, is_copying));
  }
  return diary;
}

TEST(Disturbances, AreWhatTheControllerExperiences) {
  const std::string write = ", call: update configmaps default/c*", also = "}, {process: copier, how: ";
  const std::pair<std::string, std::string> cases[] = {
      {"killed, step: 0, call: list configmaps" + also + "killed, step: 1" + write + also + "node_restarts, step: 2" + write + also +
           "etcd_restarts, step: 3" + write,
       " start start a start a= b start b= c"},
      {"fails, step: 1, sets: data" + write + also + "conflict, step: 2" + write + also + "unanswered, step: 3, sets: data.value" + write,
       " start a! b! c!="},
      {"fails, step: 1, duration: 1500ms" + write + also + "frozen, step: 2, duration: 4s" + write + also +
           "late_view, step: 3, resource: configmaps",
       " start a!! b~ c"},
      {"old_view, step: 2, until: 3" + also + "old_view, step: 2, until: 3, resource: configmaps" + write,
       " start a b c start a b c start b c"},
      {"unseen, step: 2, until: 3, resource: configmaps", " start a expired c"},
      {"down, step: 2", " start a start b c"},
      {"unseen, step: 1, resource: pods" + also + "old_view, step: 2, resource: pods" + also + "killed, step: 3, nth: 2" + write + also +
           "fails, step: 3, sets: data.val" + write,
       " start a b start b= c; no watch of copier had an event of pods to withhold; copier did not list or watch pods after its restart"
       "; copier made 1 successful call like `update configmaps default/c*` in step 3; copier made 0 successful calls like `update "
       "configmaps default/c*` that set data.val in step 3"},
  };
  for (const auto& [disturbance, experience] : cases) {
    SCOPED_TRACE(disturbance);
    EXPECT_EQ(experience_of(scenario_with(disturbance)), experience);
  }
}

TEST(Disturbances, RefuseTenRepeatsOfACallIfTheFirstComesAtOnce) {
  const runtime::Duration usual = std::exchange(retry_pause, 100ms);
  EXPECT_EQ(experience_of(scenario_with("fails, step: 1, call: update configmaps default/c*")), " start a!!!!!! b c")
      << "each of five more tries makes two updates";
  retry_pause = usual;
}

TEST(Disturbances, NeverMakeAConsistentListOld) {
  EXPECT_EQ(experience_of(scenario_with("old_view, step: 2, until: 3", "consistent")), " start a b c start c=");
}

TEST(Disturbances, AreRefusedAtTheKeyThatMakesNoSense) {
  const std::pair<std::string, std::string> cases[] = {
      {"killed, step: 1", "how"},
      {"killed, step: 4, call: get pods", "step"},
      {"killed, step: 1, call: GET /api", "call"},
      {"conflict, step: 1, call: create pods", "call"},
      {"killed, step: 1, call: delete pods, sets: spec", "sets"},
      {"killed, step: 1, call: get pods, duration: 1s", "duration"},
      {"old_view, step: 2, until: 1", "until"},
      {"unseen, step: 1", "how"},
      {"down, step: 1, call: get pods", "call"},
      {"down, step: 0", "step"},
      {"old_view, step: 1}, {how: old_view, step: 1, process: etcd", "process"},
  };
  for (const auto& each : cases) {
    EXPECT_THAT([&each] { scenario_with(each.first); }, ::testing::ThrowsMessage<scenario::ScenarioError>(
                                                            ::testing::AllOf(HasSubstr("own.yaml:1:"), HasSubstr("]." + each.second))))
        << each.first;
  }
}

TEST(Disturbances, NameAGeneratedObjectBeforeAndAfterItHasItsName) {
  history::ControllerCall call{
      .verb = "create", .group = "batch", .resource = "jobs", .namespace_name = "shop", .generate_name = "backup-"};
  for (const char* const name : {"", "backup-x7k2p"}) {
    call.name = name;
    EXPECT_EQ(operators::call_text(call), "create jobs.batch shop/backup-*");
    EXPECT_TRUE(calls::Pattern::of_object("create jobs.batch shop/backup-*").matches(operators::as_call(call)));
    EXPECT_FALSE(calls::Pattern::of_object("create jobs.batch other/*").matches(operators::as_call(call)));
    EXPECT_FALSE(calls::Pattern::of_object("create jobs.batch/status").matches(operators::as_call(call)));
  }
}

}  // namespace skidpad::cli::disturbances_sim_test
