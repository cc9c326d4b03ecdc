// The proxy on real sockets, in front of a server that tells what has reached it.
#include <gtest/gtest.h>

#include "harness/driver/proxy/loopback_testing.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/upgrade.hpp"
#include "harness/runtime/http/web_socket.hpp"

namespace skidpad::driver::proxy::call_proxy_test {

using runtime::HttpClient;
using runtime::HttpRequest;

std::string token_of(const std::string& pod) {
  return "Bearer e30." + runtime::base64_url_encode(R"({"kubernetes.io":{"node":{"name":"n"},"pod":{"name":")" + pod + "\"}}}") + ".c2ln";
}

Task<void> mirror(const HttpRequest& request, runtime::HttpResponder& responder) {
  runtime::HttpResponse response{
      .headers = {{"X-Credentials", request.peer.common_name + std::string(request.headers.get("Authorization"))}}, .body = request.body};
  if (runtime::is_upgrade_request(request)) {
    std::string early;
    const auto connection = co_await runtime::switch_protocols(responder, request.headers, early);
    const auto said = co_await connection.value()->read_some();
    (void)co_await connection.value()->write("heard " + said.value());
  } else if (request.query() == "watch=1&pieces") {
    const bool is_binary = request.headers.has("Accept");
    if (is_binary) response.headers.add("Content-Type", std::string(request.headers.get("Accept")));
    (void)co_await responder.start_stream(200, response.headers);
    const std::string events = is_binary ? std::string("\0\0\0\4one\n\0\0\0\4two\n", 16) : "one\ntwo\n";
    (void)co_await responder.write_chunk(events.substr(0, 2));
    (void)co_await responder.write_chunk(events.substr(2));
    (void)co_await responder.end_stream();
  } else if (request.query().starts_with("watch")) {
    (void)co_await responder.start_stream(200, response.headers);
    (void)co_await responder.write_chunk("event\n");
    if (!request.query().ends_with("break")) (void)co_await responder.end_stream();
  } else {
    if (request.headers.has("Accept-Encoding")) response.headers.add("Content-Encoding", "gzip");
    (void)co_await responder.send(std::move(response));
  }
}

/// The parameter says whether the caller speaks HTTP/2.
class CallProxyOnSockets : public ::testing::TestWithParam<bool> {
 protected:
  void SetUp() override { wait(start()); }
  Task<void> start() {
    lab.emplace(real, mirror,
                CallProxyOptions{.report = [this](history::ControllerCall call, auto, auto) { calls.push_back(std::move(call)); }});
    lab->proxied.http2 = GetParam();
    caller.emplace(real, lab->proxied);
    co_return;
  }
  template <class T>
  T wait(Task<T> task) {
    return real.run_until_complete(std::move(task));
  }

  runtime::RealRuntime real;
  std::vector<history::ControllerCall> calls;
  std::optional<LoopbackProxy> lab;
  std::optional<HttpClient> caller;
};

TEST_P(CallProxyOnSockets, PassesBodiesAndEachTokenOnAndAddsNoCredential) {
  const std::string body = std::string("k8s\0\xff", 5) + std::string(1 << 20, '\1');
  for (const std::string pod : {"first", "rotated"}) {
    const auto answer = wait(caller->request({.method = "PUT",
                                              .target = "/apis/example.com/v1/namespaces/shop/databases/orders/status",
                                              .headers = {{"Authorization", token_of(pod)}},
                                              .body = body}))
                            .value();
    EXPECT_TRUE(answer.body == body);
    EXPECT_EQ(answer.headers.get("X-Credentials"), token_of(pod));
    EXPECT_EQ(calls.back().pod + ": " + calls.back().in_words(), pod + ": update databases/status shop/orders");
  }
  const auto anonymous = wait(caller->request({.target = "/api/v1/secrets", .headers = {{"Accept-Encoding", "gzip"}}})).value();
  EXPECT_EQ(anonymous.headers.get("X-Credentials"), "");
  EXPECT_EQ(anonymous.headers.get("Content-Encoding"), "gzip");
  EXPECT_EQ(calls.size(), 3U);
}

TEST_P(CallProxyOnSockets, TakesOrdersOnlyWithItsCertificate) {
  const std::string order = R"j({"trouble":"failing","addresses":["(leader)"]})j";
  client::Kubeconfig without = lab->proxy->for_faults();
  without.certificate_pem = without.key_pem = "";
  client::KubernetesClient stranger(real, without), harness(real, lab->proxy->for_faults());
  EXPECT_FALSE(wait(stranger.raw("PUT", "/debug/call-trouble/a", order)));
  EXPECT_EQ(wait(caller->request({.method = "PUT", .target = "/debug/call-trouble/a", .body = order})).value().body, order);
  EXPECT_EQ(wait(caller->request({.target = "/api/v1/pods"})).value().status, 200);
  EXPECT_TRUE(wait(harness.raw("PUT", "/debug/call-trouble/a", order)));
  EXPECT_EQ(wait(caller->request({.target = "/api/v1/pods"})).value().status, 500);
  EXPECT_EQ(calls.back().injected, "failing");
}

TEST_P(CallProxyOnSockets, MakesTheListsOfInformersLateToo) {
  client::KubernetesClient harness(real, lab->proxy->for_faults());
  ASSERT_TRUE(wait(harness.raw("PUT", "/debug/call-trouble/a", R"j({"trouble":"lists_late","addresses":["(leader)"]})j")));
  EXPECT_EQ(wait(caller->request({.target = "/api/v1/pods?watch=true&sendInitialEvents=true"})).value().status, 422);
  EXPECT_EQ(wait(caller->request({.target = "/api/v1/pods?limit=500&resourceVersion=0"})).value().status, 200);
  EXPECT_EQ(calls.back().injected, "lists_late");
}

TEST_P(CallProxyOnSockets, EndsAWatchAsTheServerDoes) {
  auto whole = wait(caller->open_stream({.target = "/api/v1/pods?watch=1"})).value();
  EXPECT_EQ(wait(whole.read_line()).value(), "event");
  EXPECT_EQ(wait(whole.read_line()).value(), std::nullopt);
  auto broken = wait(caller->open_stream({.target = "/api/v1/pods?watch=1&break"}));
  EXPECT_FALSE(broken && wait(broken.value().read_line()) && wait(broken.value().read_line()));
}

TEST_P(CallProxyOnSockets, CarriesAnotherProtocol) {
  lab->proxied.http2 = false;
  HttpClient upgrading(real, lab->proxied);
  auto stream = wait(upgrading.open_stream(
                         {.target = "/api/v1/namespaces/a/pods/b/exec", .headers = {{"Connection", "Upgrade"}, {"Upgrade", "websocket"}}}))
                    .value();
  ASSERT_EQ(stream.status(), 101);
  std::string early;
  const auto connection = stream.take_connection(early);
  ASSERT_TRUE(wait(connection->write("ls")));
  EXPECT_EQ(wait(connection->read_some()).value(), "heard ls");
  EXPECT_EQ(calls.back().subresource, "exec");
}

TEST_P(CallProxyOnSockets, MakesEachEventOfAWebSocketWatchOneMessage) {
  lab->proxied.http2 = false;
  for (const auto opcode : {runtime::WebSocketOpcode::text, runtime::WebSocketOpcode::binary}) {
    HttpClient upgrading(real, lab->proxied);
    HttpRequest watch{.target = "/api/v1/pods?watch=1&pieces",
                      .headers = {{"Connection", "Upgrade"}, {"Upgrade", "websocket"}, {"Sec-WebSocket-Key", "key"}}};
    if (opcode == runtime::WebSocketOpcode::binary) watch.headers.add("Accept", "application/vnd.kubernetes.protobuf;stream=watch");
    auto stream = wait(upgrading.open_stream(watch)).value();
    ASSERT_EQ(stream.status(), 101);
    EXPECT_EQ(stream.headers().get("Sec-WebSocket-Accept"), runtime::web_socket_accept("key"));
    std::string early;
    auto connection = stream.take_connection(early);
    runtime::Random masks(1);
    runtime::WebSocket socket(std::move(connection), early, runtime::WebSocketRole::client, masks);
    for (const char* event : {"one\n", "two\n"}) {
      const auto message = wait(socket.read()).value_or(runtime::WebSocketMessage());
      EXPECT_EQ(message.payload, event);
      EXPECT_EQ(message.opcode, opcode);
    }
    EXPECT_FALSE(wait(socket.read()));
    EXPECT_TRUE(calls.back().verb == "watch" && calls.back().succeeded());
  }
}

TEST_P(CallProxyOnSockets, RefusesConnectionsWhileTheServerDoes) {
  lab->refuse_connections();
  EXPECT_FALSE(wait(caller->request({.target = "/api/v1/pods"})));
  EXPECT_EQ(calls.at(0).status, 0);
  EXPECT_FALSE(wait(real.network().connect({.to = lab->proxy->endpoint()})));
}

INSTANTIATE_TEST_SUITE_P(Http2, CallProxyOnSockets, ::testing::Bool());

TEST(TokenClaims, AreReadFromTheMiddlePartAlone) {
  runtime::Random random(1);
  const std::string whole = token_of("pod");
  for (int round = 0; round < 2000; ++round) {
    std::string damaged = whole;
    const std::size_t at = random.below(whole.size());
    damaged[at] = static_cast<char>(random.below(256));
    const Caller claimed = claims_of(damaged);
    if (damaged[at] != '.' && (at < whole.find('.') || at > whole.rfind('.'))) EXPECT_EQ(claimed.pod + claimed.node, "podn");
    EXPECT_EQ(claims_of(whole.substr(0, at)).pod, at > whole.rfind('.') ? "pod" : "");
  }
}

}  // namespace skidpad::driver::proxy::call_proxy_test
