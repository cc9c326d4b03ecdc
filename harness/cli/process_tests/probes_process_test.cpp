// Probes that leave the cluster: commands, and servers on this machine.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/scenario/probes/secrets.hpp"
#include "harness/scenario/secrets/scenario_secrets.hpp"
#include "harness/scenario/secrets/secret_mask.hpp"

namespace skidpad::cli::probes_process_test {

using namespace testing;
using ::testing::HasSubstr;
using ::testing::Not;

constexpr char secret[] = "open-sesame-4711";

std::vector<std::string> run_of(const Scratch& scratch, const std::string& probes, const std::string& within) {
  const std::string rest = "topology: {type: standalone}\nsteady_state: {nodes_ready: all, hold: 500ms, within: " + within +
                           "}\nfaults: [{kind: kill_process, target: control_plane_0, process: kubelet}]\n";
  return {testing::skidpad, "run", scratch.write("s.yaml", "probes:\n" + probes + rest), "--driver=process",
          "--out=" + scratch.path("out")};
}

/// The second query fails, and echoes the credentials.
runtime::Task<void> answer_as_prometheus(int& count, const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const std::string login(request.headers.get("Authorization"));
  runtime::HttpResponse response;
  response.body = R"({"status":"success","data":{"resultType":"vector","result":[{"value":[1,"0"]}]}})";
  if (++count == 2 || login != std::string("Bearer ") + secret || request.target != "/api/v1/query?query=e%20%3C%201") {
    response.body = Json{{"error", "not for " + login}}.dump();
  }
  (void)co_await responder.send(std::move(response));
}

runtime::Task<void> serve_during(runtime::Runtime& runtime, std::unique_ptr<runtime::Listener> listener, Command& command) {
  int count = 0;
  runtime::HttpServer server(runtime, std::bind_front(answer_as_prometheus, std::ref(count)));
  runtime::TaskGroup serving(runtime.stop());
  serving.spawn("server", server.serve(std::move(listener)));
  for (const runtime::Instant due = runtime.now() + 2min; command.running() && runtime.now() < due;) co_await runtime.sleep_for(20ms);
}

/// With mutual TLS, whose files it writes.
std::unique_ptr<runtime::Listener> listen_securely(runtime::Runtime& runtime, const Scratch& scratch) {
  const runtime::KeyPair authority = runtime.pki().make_ca("ca", 1h).value();
  const runtime::KeyPair pair =
      runtime.pki()
          .issue(
              authority,
              {.common_name = "both", .organizations = {}, .dns_names = {"prometheus"}, .ip_addresses = {}, .client = true, .server = true})
          .value();
  scratch.write("ca.pem", authority.certificate_pem);
  scratch.write("pair.pem", pair.certificate_pem + pair.key_pem);
  return runtime.network()
      .listen(
          {.at = {"127.0.0.1", 0}, .tls = runtime::TlsServerOptions{pair.certificate_pem, pair.key_pem, authority.certificate_pem, true}})
      .value();
}

TEST(UsersProbes, ReachThisMachineAndKeepItsSecrets) {
  const Scratch scratch;
  runtime::RealRuntime runtime;
  auto listener = listen_securely(runtime, scratch);
  fs::permissions(
      scratch.write(
          "log-in.sh",
          "#!/bin/sh\necho >>calls; echo \"denied: $KEY $THE_SECRET.\"\n[ $(wc -l <calls) != 2 ] && grep -q server \"$KUBECONFIG\"\n"),
      fs::perms::owner_all);
  const std::string probes =
      "  - {name: login, kind: command, command: ./log-in.sh, interval: 300ms, secret_env: {KEY: {env: THE_SECRET}}}\n"
      "  - {name: errors, kind: promql, query: e < 1, interval: 300ms, token: {env: THE_SECRET}, tls: {ca: ca.pem, certificate: pair.pem, "
      "key: pair.pem, server_name: prometheus}, prometheus: 'https://" +
      to_text(listener->local()) + "/'}\n";
  Command command(scratch, run_of(scratch, probes, "1m"), {.environment = {{"THE_SECRET", secret}}});
  runtime.run_until_complete(serve_during(runtime, std::move(listener), command));
  const Outcome outcome = command.wait();
  EXPECT_EQ(outcome.code, 0) << outcome.out << outcome.error;
  std::string history;
  for (const std::string& file : scratch.listing()) {
    const std::string text = read_text(scratch.path(file));
    EXPECT_EQ(text.find(secret), std::string::npos) << file;
    if (file.ends_with("history.jsonl")) history = text;
  }
  EXPECT_THAT(history, HasSubstr("log-in.sh exited with 1: denied: [secret] ."));
  EXPECT_THAT(history, HasSubstr("not for Bearer [secret]"));
}

TEST(UsersProbes, SecretsThatPodsHaveLoggedAreOverwritten) {
  const Scratch scratch;
  scenario::Probe probe;
  probe.username = "me";
  probe.password.emplace().file = scratch.write("password", "sesame\n");
  fs::create_directories(scratch.path("logs/worker-1"));
  const std::string log = scratch.write("logs/worker-1/0.log", "start\nsesame, sesame\nBasic bWU6c2VzYW1l");
  scenario::Scenario probing;
  probing.probes = {probe};
  scenario::SecretMask mask;
  for (const std::string& secret : scenario::secrets_of_scenario(probing, "")) mask.add(secret);
  mask.hide_in_run(scratch.path());
  EXPECT_EQ(read_text(log), "start\n******, ******\nBasic ************");
}

TEST(UsersProbes, ThatNeverEndAreBadInputAndLeaveNothing) {
  const Scratch scratch;
  const std::string probe =
      "  - {name: p, kind: command, timeout: 300ms, command: [sh, -c, 'tail -f " + scratch.path("s.yaml") + " & wait']}\n";
  const Outcome outcome = Command(scratch, run_of(scratch, probe, "2s")).wait();
  EXPECT_EQ(outcome.code, 64);
  EXPECT_THAT(outcome.error, HasSubstr("s.yaml:2:5: probes[0]: never ends"));
  EXPECT_THAT(traces_of(scratch.path()), Not(::testing::Contains(HasSubstr("tail"))));
}

}  // namespace skidpad::cli::probes_process_test
