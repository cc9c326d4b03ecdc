// Probes of the user's own things, and Redfish, in whole simulated runs.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/fault_lab_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/client/kubernetes/forwarded_port.hpp"
#include "harness/client/redfish.hpp"

namespace skidpad::cli::probes_sim_test {

using namespace std::chrono_literals;
using check::Verdict;
using runtime::Runtime;
using runtime::Task;
using ::testing::HasSubstr;

constexpr char small_cluster[] =
    "topology: {etcd: 1, control_plane: 1, workers: 2}\nprofile: fast\nsteady_state: {nodes_ready: all, within: 8s, hold: 1s}\n";
constexpr char short_cut[] = "faults: [{kind: power_off, target: worker_0, duration: 2s}]\n";

std::string shop(const std::string& image = "skidpad/workload:1") {
  return R"(install:
  - namespace: shop
    objects:
      - {apiVersion: v1, kind: Service, metadata: {name: cart}, spec: {selector: {app: cart}, ports: [{name: web, port: 81, targetPort: 8080}, {name: shut, port: 82}]}}
      - {apiVersion: apps/v1, kind: DaemonSet, metadata: {name: cart}, spec: {selector: {matchLabels: {app: cart}}, template: {metadata: {labels: {app: cart}}, spec: {containers: [{name: c, image: ")" +
         image + "\"}]}}}}\n";
}

history::RunRecord recorded(const std::string& text, Programs instead = {}) {
  const testing::Scratch scratch;
  scratch.write("token", "\xEF\xBB\xBFopen-sesame\r\n");
  return history::decode_run(run(scenario::load_scenario(scratch.write("s.yaml", small_cluster + text)), 1, std::move(instead)).texts, "");
}

TEST(UsersProbes, SeeAnOutageAndTheRecovery) {
  history::RunRecord record = recorded(shop() + short_cut + R"(probes:
  - {name: put, kind: http, service: cart, port: web, interval: 100ms, method: PUT, body: x, token: {file: token}, matches: '"body":"x".*"Bearer open-s.same"'}
  - {name: inside, kind: http, service: cart, port: 81, interval: 100ms, from: pod, path: /nowhere, status: 404}
  - {name: port, kind: tcp, service: cart, namespace: shop, port: 81}
  - {name: keys, kind: metrics, selector: app=cart, port: 8080, service_account: default, query: "sum(workload_keys) == 0"}
  - {name: name, kind: dns, host: cart.shop, contains: "10.", interval: 1h}
)");
  const check::Judgement judgement = check::judge(record);
  ASSERT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
  ASSERT_EQ(judgement.probes.size(), 5U);
  for (const check::ProbeSummary& probe : judgement.probes) {
    EXPECT_EQ(probe.gaps.empty(), probe.probe == "name") << probe.probe;
    EXPECT_GE(probe.answered, 2U) << probe.probe;
  }

  record.header.expectations.gap_max["port"] = 100ms;
  EXPECT_THAT(named(check::judge(record), "downtime_within_limit").reason, HasSubstr(":8080"));
  std::erase_if(record.operations, [](const history::Operation& operation) { return operation.workload == "keys"; });
  EXPECT_EQ(named(check::judge(record), "steady_state_before").verdict, Verdict::unknown);
}

TEST(UsersProbes, FailTheRunWithTheirReason) {
  const check::Judgement judgement =
      check::judge(recorded(shop() + R"(faults: [{kind: delete, object: {kind: Service, namespace: shop, name: cart}}]
probes: [{name: p, kind: dns, host: cart.shop}]
deadline: 20s
)"));
  EXPECT_EQ(judgement.verdict, Verdict::fail);
  EXPECT_THAT(reasons(judgement), HasSubstr("probe p fails: "));
}

TEST(UsersProbes, ThatCannotSucceedLetNoFaultBeMade) {
  const std::pair<std::string, const char*> cases[] = {
      {"tcp, service: cart, port: shut}]\n" + shop(), "probe p has never succeeded"},
      {"metrics, selector: app=cart, port: 8080, query: gone < 1}]\n" + shop(), "has no series gone"},
      {"metrics, selector: app=card, query: gone < 1}]\n", "probes[0].selector: no pod matches"},
      {"http, service: cart}]\n" + shop(), "probes[0].port: Service shop/cart has several ports"},
      {"http, service: card, namespace: shop}]\n", "probes[0].service: Service shop/card does not exist"},
      {"http, service: a, namespace: b, token: {env: SKIDPAD_NOT_SET}}]\n", "probes[0].token: the environment variable SKIDPAD_NOT_SET"},
      {"tcp, service: cart, port: 81}]\nimages: {'*': stand_in}\n" + shop("cart:1"), "is a stand-in"},
      {"command, command: 'true'}]\n", "cannot reach a simulated cluster"},
  };
  for (const auto& [rest, reason] : cases) {
    const history::RunRecord record = recorded(std::string(short_cut) + "probes: [{name: p, kind: " + rest);
    const check::Judgement judgement = check::judge(record);
    EXPECT_NE(judgement.verdict, Verdict::pass);
    EXPECT_TRUE(check::JudgedRun(record).faults.empty());
    EXPECT_THAT(reasons(judgement), HasSubstr(reason));
  }
}

Task<void> forward_to_api_server(FaultLab& lab) {
  const client::NamespacedName pod{"kube-system", "kube-apiserver-control-plane-1"};
  co_await lab.runtime().sleep_for(5s);  // for its mirror pod
  for (std::uint16_t number = 6443; number <= 6444; ++number) {
    client::ForwardedPort port(lab.runtime(), lab.runtime().stop());
    (co_await port.open(lab.admin().config(), pod, number)).value();
    const auto knocked = co_await port.knock();
    EXPECT_EQ(knocked.has_value(), number == 6443) << port.trouble();
  }
  client::ForwardedPort port(lab.runtime(), lab.runtime().stop());
  (co_await port.open(lab.admin().config(), pod, 6443)).value();
  client::Kubeconfig through = lab.admin().config();
  through.servers = {"https://" + to_text(port.listen().value())};
  client::KubernetesClient api(lab.runtime(), through);
  const auto answer = co_await api.raw("GET", "/readyz");
  EXPECT_EQ(answer.value(), "ok");
}

TEST(ForwardedPort, CarriesTlsAndTellsAClosedPort) {
  FaultLab lab(scenario::parse_scenario(std::string(small_cluster) + short_cut, "s.yaml"));
  lab.run(forward_to_api_server(lab));
}

constexpr char lost_system[] = "/redfish/v1/Systems/worker-1";

Task<runtime::HttpResponse> ask_redfish(Runtime& runtime, std::string method, std::string path, std::string token, std::string body) {
  runtime::HttpClientOptions options;
  options.servers = {{"skidpad-redfish.fencing.svc", 443}};
  options.tls.emplace().ca_pem = runtime.environment("ca.crt");
  runtime::HttpClient client(runtime, std::move(options));
  runtime::HttpRequest request{
      .method = method, .target = path, .headers = {{"X-Auth-Token", token}}, .body = body, .peer = {}, .remote = {}};
  co_return (co_await client.request(std::move(request))).value();
}

Task<void> use_a_session(Runtime& runtime) {
  const std::string sessions = "/redfish/v1/SessionService/Sessions", reset = std::string(lost_system) + "/Actions/ComputerSystem.Reset";
  const Json login = {{"UserName", runtime.environment("username")}, {"Password", runtime.environment("password")}};
  const runtime::HttpResponse session = co_await ask_redfish(runtime, "POST", sessions, "", login.dump());
  const std::string token(session.headers.get("X-Auth-Token"));
  const std::vector<std::tuple<std::string, std::string, std::string, std::string, int>> steps = {
      {"GET", "/redfish/v1/", "", "", 200},
      {"POST", sessions, "", R"({"UserName":"skidpad","Password":""})", 401},
      {"POST", reset, "", R"({"ResetType":"On"})", 401},
      {"GET", "/redfish/v1/Systems", token, "", 200},
      {"GET", "/redfish/v1/Systems/nobody", token, "", 404},
      {"GET", "/v1/links", token, "", 404},
      {"POST", reset, token, R"({"ResetType":"Nmi"})", 400},
      {"POST", reset, token, R"({"ResetType":"ForceOff"})", 204},
      {"DELETE", std::string(session.headers.get("Location")), token, "", 204},
      {"GET", lost_system, token, "", 401},
  };
  for (const auto& [method, path, shown, body, status] : steps) {
    const runtime::HttpResponse response = co_await ask_redfish(runtime, method, path, shown, body);
    EXPECT_EQ(response.status, status) << method << " " << path;
  }
}

Task<int> fence_lost_worker(Runtime& runtime, std::vector<std::string> /*arguments*/) {
  const client::RedfishAccess access{.url = runtime.environment("url"),
                                     .user = runtime.environment("username"),
                                     .password_file = "/password",
                                     .system = lost_system,
                                     .ca_file = "",
                                     .insecure = true};
  runtime.disk().write(access.password_file, runtime.environment("password")).value();
  for (;;) {
    const auto power = co_await client::power_by_redfish(runtime, access);
    co_await runtime.sleep_for(10s);
    if (!power || power.value() != "Off") continue;
    co_await use_a_session(runtime);
    (co_await client::set_power_by_redfish(runtime, access, true)).value();
  }
}

TEST(Redfish, LetsAPodSwitchALostNodeOn) {
  const std::string text = R"(redfish: {namespace: fencing}
install:
  - object: {apiVersion: v1, kind: Pod, metadata: {name: fencer, namespace: fencing}, spec: {nodeName: worker-2, containers: [{name: c, image: "skidpad/workload:1", envFrom: [{secretRef: {name: skidpad-redfish-login}}]}]}}
faults: [{kind: power_off, target: worker_0}]
expect: {objects: [{kind: Node, cel: "self.spec.providerID == 'skidpad://' + self.metadata.name"}]}
deadline: 40s
)";
  const check::Judgement healed = check::judge(recorded(text, {{"workload", fence_lost_worker}}));
  EXPECT_EQ(healed.verdict, Verdict::pass) << reasons(healed);
  EXPECT_EQ(named(check::judge(recorded(text)), "steady_state_after").verdict, Verdict::fail);
}

}  // namespace skidpad::cli::probes_sim_test
