// Users' programs that fail while their pods stay Ready. Each has a sound neighbour that must pass.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::cli::failing_programs_sim_test {

using namespace std::chrono_literals;
using enum check::Verdict;
using runtime::Duration;
using runtime::Task;

constexpr std::string_view manifests = R"(
{apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: all},
 subjects: [{kind: ServiceAccount, name: default, namespace: default}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}
---
{apiVersion: v1, kind: Service, metadata: {name: app}, spec: {selector: {app: app}, ports: [{port: 8080}]}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: app}, spec: {selector: {matchLabels: {app: app}},
 template: {metadata: {labels: {app: app}}, spec: {containers: [{name: app, image: 'skidpad/workload:1'}],
 volumes: [{name: settings, configMap: {name: settings, optional: true}}]}}}})";

std::string step_on(const std::string& name, const std::string& kind, const std::string& after) {
  const std::string object = kind == "apply" ? "apiVersion: v1, metadata: {name: " + name + "}" : "name: " + name;
  return "{after: " + after + ", kind: " + kind + ", object: {kind: ConfigMap, " + object + "}}";
}

history::RunRecord record_of(runtime::sim::SimProgram program, const std::string& rest) {
  const testing::Scratch scratch;
  scratch.write("app.yaml", std::string(manifests));
  scratch.write("s.yaml", "topology: {control_plane: 1, workers: 1}\ninstall: [./app.yaml]\ndeadline: 3m\n" + rest);
  return history::decode_run(run(scenario::load_scenario(scratch.path("s.yaml")), 1, {{"workload", std::move(program)}}).texts, "s");
}

void expect_verdict(const history::RunRecord& record, check::Verdict verdict, const std::string& says = "") {
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(check::name(judgement.verdict), check::name(verdict)) << reasons(judgement);
  EXPECT_THAT(reasons(judgement), ::testing::HasSubstr(says));
}

/// What an operator does once the ConfigMap `wish` exists.
struct Work {
  int rounds = 1000;
  Duration pause{};
  int patches = 0;
  bool creates = false;
};

Task<int> operate(Work work, runtime::Runtime& runtime, std::vector<std::string> /*arguments*/) {
  client::KubernetesClient api(runtime, client::in_cluster_kubeconfig(runtime).value());
  const Json child = {{"apiVersion", "v1"}, {"kind", "ConfigMap"}, {"metadata", {{"namespace", "default"}, {"generateName", "child-"}}}};
  while (!co_await api.get(client::types::config_maps, "default", "wish")) co_await runtime.sleep_for(1s);
  for (int round = 0; round < work.rounds; ++round) {
    if (work.creates) (void)co_await api.create(client::types::config_maps, child);
    for (int count = 0; count < work.patches; ++count) {
      const Json patch = {{"data", {{"count", std::to_string(count)}}}};
      (void)co_await api.patch(client::types::config_maps, "default", "wish", client::PatchType::merge, patch);
    }
    co_await runtime.sleep_for(work.pause);
  }
  for (;;) co_await runtime.sleep_for(1h);
}

history::RunRecord operated(Work work) {
  const std::string controller = "controllers: {own: [{name: operator, deployment: default/app}]}\n";
  const std::string step = "faults: [{kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: wish}}}]";
  return record_of(std::bind_front(operate, work), controller + step);
}

TEST(FailingOperator, WritesInBurstsWhosePausesLookLikeRest) {
  expect_verdict(operated({.pause = 20s, .patches = 60}), fail, "writes in bursts");
  expect_verdict(operated({.rounds = 1, .patches = 60}), pass);
}

TEST(FailingOperator, LeaksObjectsSlowly) {
  expect_verdict(operated({.pause = 12s, .creates = true}), fail, "keeps creating objects");
  expect_verdict(operated({.rounds = 3, .pause = 12s, .creates = true}), pass);
}

Task<void> answer(runtime::Runtime* runtime, const int* status, const runtime::HttpRequest& /*request*/, runtime::HttpResponder& to) {
  co_await runtime->sleep_for(300ms);
  runtime::HttpResponse response;
  response.status = *status;
  (void)co_await to.send(std::move(response));
}

/// ConfigMaps change its answers: `wish` at once, `settings` and `flags` after 10 s. Its pod names only `settings`.
Task<int> serve(int changed_status, runtime::Runtime& runtime, std::vector<std::string> /*arguments*/) {
  client::KubernetesClient api(runtime, client::in_cluster_kubeconfig(runtime).value());
  int status = 200;
  runtime::HttpServer server(runtime, std::bind_front(answer, &runtime, &status));
  runtime::ListenOptions listen;
  listen.at = {runtime.environment("POD_IP"), 8080};
  runtime::TaskGroup serving(runtime.stop());
  serving.spawn("server", server.serve(std::move(runtime.network().listen(listen).value())));
  for (int settings_age = 0;;) {
    const auto settings = co_await api.get(client::types::config_maps, "default", "settings");
    const auto flags = co_await api.get(client::types::config_maps, "default", "flags");
    settings_age = settings || flags ? settings_age + 1 : 0;
    const auto wish = co_await api.get(client::types::config_maps, "default", "wish");
    status = wish || settings_age > 10 ? changed_status : 200;
    co_await runtime.sleep_for(1s);
  }
}

history::RunRecord served(int changed_status, const std::string& probe, const std::string& steps) {
  const std::string faults = "faults: [{kind: kill_process, process: kube_scheduler, target: all_control_planes}, " + steps + "]\n";
  return record_of(std::bind_front(serve, changed_status), faults + "probes: [{name: page, kind: http, service: app, " + probe + "}]");
}

TEST(FailingServer, IsNotExcusedByAFaultJustBeforeTheStepThatBrokeIt) {
  const std::string steps = step_on("wish", "apply", "1s") + ", " + step_on("wish", "delete", "30s");
  expect_verdict(served(500, "interval: 500ms", steps), unknown, "may or may not explain");
  expect_verdict(served(200, "interval: 500ms", steps), pass);
}

TEST(FailingServer, IsNotExcusedWhenItsNewSettingsTakeEffectLate) {
  for (const std::string name : {"settings", "flags"}) {
    SCOPED_TRACE(name);
    const std::string steps = step_on(name, "apply", "1s") + ", " + step_on(name, "delete", "40s");
    expect_verdict(served(500, "interval: 500ms", steps), unknown, "may or may not explain");
    expect_verdict(served(200, "interval: 500ms", steps), pass);
  }
}

std::ptrdiff_t most_requests_in_flight(const std::string& probe) {
  std::vector<history::Operation> requests = served(200, probe, "").operations;
  std::erase_if(requests, [](const history::Operation& request) { return request.workload != "page" || !request.returned; });
  std::ptrdiff_t most = 0;
  for (const history::Operation& one : requests) {
    const auto is_under_way = [&one](const history::Operation& other) { return other.call <= one.call && other.returned > one.call; };
    most = std::max(most, std::ranges::count_if(requests, is_under_way));
  }
  return most;
}

TEST(ProbeClients, KeepRequestsInFlightSideBySide) {
  EXPECT_EQ(most_requests_in_flight("interval: 100ms, clients: 12"), 12);
  EXPECT_EQ(most_requests_in_flight("interval: 100ms, clients: 1"), 1);
  EXPECT_EQ(most_requests_in_flight("interval: 100ms"), 4);
}

}  // namespace skidpad::cli::failing_programs_sim_test
