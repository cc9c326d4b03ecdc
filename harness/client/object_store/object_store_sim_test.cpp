// How an S3 client takes what real servers say beside 200 and 404: against a server that plays a list of answers.
#include "harness/client/object_store/object_store.hpp"

#include <gtest/gtest.h>

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::client {
namespace {

using namespace std::chrono_literals;
using runtime::ErrorCode;
using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Runtime;
using runtime::Task;

std::deque<HttpResponse> script;
std::vector<HttpRequest> asked;
std::function<Task<void>(Runtime&)> story;

Task<void> play(const HttpRequest& request, HttpResponder& responder) {
  asked.push_back(request);
  HttpResponse answer;
  if (!script.empty()) {
    answer = std::move(script.front());
    script.pop_front();
  }
  (void)co_await responder.send(std::move(answer));
}

Task<int> server_main(Runtime& runtime, std::vector<std::string>) {
  runtime::HttpServer server(runtime, play);
  runtime::Endpoint here{"0.0.0.0", 80};
  runtime::ListenOptions options;
  options.at = std::move(here);
  auto listener = runtime.network().listen(std::move(options));
  EXPECT_TRUE(listener.has_value());
  co_await server.serve(std::move(listener.value()));
  co_return 0;
}

Task<int> client_main(Runtime& runtime, std::vector<std::string>) {
  co_await story(runtime);
  co_return 0;
}

HttpResponse answer(int status, std::string code = "") {
  HttpResponse response;
  response.status = status;
  if (!code.empty()) response.body = "<Error><Code>" + code + "</Code><Message>m</Message></Error>";
  return response;
}

void run(std::deque<HttpResponse> answers, std::function<Task<void>(Runtime&)> what) {
  script = std::move(answers);
  asked.clear();
  story = std::move(what);
  runtime::sim::World world(runtime::sim::WorldOptions{});
  world.register_program("server", server_main);
  world.register_program("client", client_main);
  for (const auto& [name, address, program] :
       {std::tuple{"a", "10.0.0.1", "server"}, {"b", "10.0.0.2", "server"}, {"c", "10.0.0.3", "client"}}) {
    runtime::sim::MachineSpec machine;
    machine.name = name;
    machine.address = address;
    world.add_machine(std::move(machine));
    runtime::ProcessSpec process;
    process.executable = std::string("/bin/") + program;
    ASSERT_TRUE(world.machine(name)->start(std::move(process)).has_value());
  }
  world.run_until(world.now() + 5min);
}

Task<std::unique_ptr<ObjectStore>> open(Runtime& runtime) {
  co_await runtime.sleep_for(1s);
  S3Options options;
  options.endpoint = "http://10.0.0.1";
  options.bucket = "backups";
  options.credentials = {"key", "secret"};
  auto store = co_await open_s3(runtime, std::move(options));
  EXPECT_TRUE(store.has_value());
  co_return std::move(store.value());
}

ErrorCode code_of_get = ErrorCode::invalid;
Task<void> get_one(Runtime& runtime) {
  auto store = co_await open(runtime);
  auto bytes = co_await store->get("newest");
  EXPECT_FALSE(bytes.has_value());
  if (!bytes) code_of_get = bytes.error().code;
}

TEST(S3Store, TellsWhatPassesFromWhatIsFinal) {
  struct Case {
    int status;
    const char* reason;
    ErrorCode code;
  };
  for (const Case& it : {Case{404, "NoSuchKey", ErrorCode::not_found},
                         {400, "RequestTimeout", ErrorCode::unavailable},
                         {408, "", ErrorCode::unavailable},
                         {429, "", ErrorCode::unavailable},
                         {503, "SlowDown", ErrorCode::unavailable},
                         {403, "AccessDenied", ErrorCode::forbidden},
                         {400, "InvalidBucketName", ErrorCode::invalid},
                         {307, "TemporaryRedirect", ErrorCode::unavailable}}) {
    run({answer(it.status, it.reason)}, get_one);
    EXPECT_EQ(code_of_get, it.code) << it.status << " " << it.reason;
  }
}

Task<void> get_redirected(Runtime& runtime) {
  auto store = co_await open(runtime);
  auto bytes = co_await store->get("newest");
  EXPECT_TRUE(bytes.has_value());
  if (bytes) EXPECT_EQ(bytes.value(), "snapshot");
}

TEST(S3Store, FollowsATemporaryRedirectAndSignsAnew) {
  HttpResponse redirect = answer(307, "TemporaryRedirect"), found = answer(200);
  redirect.headers.add("Location", "http://10.0.0.2/elsewhere/newest");
  found.body = "snapshot";
  run({redirect, found}, get_redirected);
  ASSERT_EQ(asked.size(), 2u);
  EXPECT_EQ(asked[1].target, "/elsewhere/newest");
  EXPECT_EQ(asked[1].headers.get("Host"), "10.0.0.2");
  EXPECT_NE(asked[0].headers.get("Authorization"), asked[1].headers.get("Authorization"));
  EXPECT_FALSE(asked[1].headers.get("Authorization").empty());
}

Task<void> put_one(Runtime& runtime) {
  auto store = co_await open(runtime);
  auto stored = co_await store->put("newest", "abc");
  EXPECT_TRUE(stored.has_value());
}

bool is_stored = false;

Task<void> put_as_a_role(Runtime& runtime) {
  S3Options options;
  options.endpoint = "http://10.0.0.1";
  options.bucket = "nights";
  options.credentials = {"id", "secret", "session"};
  options.attempts_max = 3;
  auto store = co_await open_s3(runtime, std::move(options));
  const auto stored = co_await store.value()->put("newest", "abc");
  is_stored = stored.has_value();
}

TEST(S3Store, SignsTheSessionTokenAndRetriesOnlyServerErrors) {
  run({answer(500, "InternalError"), answer(503, "SlowDown")}, put_as_a_role);
  EXPECT_TRUE(is_stored);
  ASSERT_EQ(asked.size(), 3u);
  EXPECT_EQ(asked[2].body, "abc");
  EXPECT_EQ(asked[2].headers.get("x-amz-security-token"), "session");
  EXPECT_EQ(read_claim(asked[2]).value().signed_headers.back(), "x-amz-security-token");
  run({answer(503), answer(503), answer(503)}, put_as_a_role);
  EXPECT_FALSE(is_stored);
  run({answer(400, "ExpiredToken")}, put_as_a_role);
  EXPECT_EQ(asked.size(), 1u);
}

TEST(S3Store, SendsAChecksumForBucketsThatDemandOne) {
  run({}, put_one);
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].headers.get("x-amz-checksum-sha256"), "ungWv48Bz+pBQUDeXa4iI7ADYaOWF3qctBD/YfIAFa0=");
  EXPECT_NE(std::string(asked[0].headers.get("Authorization")).find("x-amz-checksum-sha256"), std::string::npos) << "it has to be signed";
}

Task<void> ask_behind_a_path(Runtime& runtime) {
  co_await runtime.sleep_for(1s);
  Kubeconfig config;
  config.servers = {"http://10.0.0.1/k8s/clusters/c-1/"};
  KubernetesClient client(runtime, std::move(config));
  (void)co_await client.raw("GET", "/readyz");
}

TEST(KubernetesClient, AsksBelowThePathOfAServerBehindAProxy) {
  run({}, ask_behind_a_path);
  ASSERT_EQ(asked.size(), 1u);
  EXPECT_EQ(asked[0].target, "/k8s/clusters/c-1/readyz");
}

}  // namespace
}  // namespace skidpad::client
