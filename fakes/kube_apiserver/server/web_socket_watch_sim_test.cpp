// A watch as fabric8 opens it.
#include <gmock/gmock.h>

#include "fakes/kube_apiserver/testing/api_world.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/http/web_socket.hpp"

namespace skidpad::fakes::kube_apiserver::web_socket_watch_test {
namespace {

using runtime::HttpRequest;
using runtime::Task;
using testing::ApiWorld;

Task<void> watch_namespace(runtime::Runtime& runtime, runtime::KeyPair identity, std::vector<std::string>& seen) {
  const runtime::TlsClientOptions tls{.certificate_pem = identity.certificate_pem, .key_pem = identity.key_pem, .insecure = true};
  runtime::HttpClient client(runtime, {.servers = {ApiWorld::api()}, .tls = tls});
  HttpRequest watch{.target = "/api/v1/namespaces?watch=true&timeoutSeconds=5&fieldSelector=metadata.name%3Ddefault"};
  watch.headers = {{"Connection", "Upgrade"}, {"Upgrade", "websocket"}, {"Sec-WebSocket-Key", "key"}};
  auto stream = co_await client.open_stream(watch);
  seen.push_back(std::to_string(stream.value().status()));
  if (stream.value().status() != 101) co_return;
  std::string early;
  auto connection = stream.value().take_connection(early);
  runtime::Random masks(1);
  runtime::WebSocket socket(std::move(connection), early, runtime::WebSocketRole::client, masks);
  for (auto message = co_await socket.read(); message; message = co_await socket.read()) {
    seen.push_back(runtime::text_at(Json::parse(message->payload), {"type"}));
  }
}

std::vector<std::string> seen_by(const std::string& group) {
  ApiWorld world;
  const runtime::KeyPair identity =
      world.pki->issue(world.client_ca, {.common_name = "user", .organizations = {group}, .client = true}).value();
  std::vector<std::string> seen;
  EXPECT_TRUE(world.run([&](runtime::Runtime& runtime) { return watch_namespace(runtime, identity, seen); }));
  return seen;
}

TEST(WebSocketWatch, SendsEachEventAndClosesAtItsTimeout) {
  EXPECT_THAT(seen_by("system:masters"), ::testing::ElementsAre("101", "ADDED"));
}

TEST(WebSocketWatch, IsRefusedLikeAnyOther) { EXPECT_THAT(seen_by("strangers"), ::testing::ElementsAre("403")); }

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver::web_socket_watch_test
