// The user's kubeconfig, from its files to a server on the loopback device.
#include <gtest/gtest.h>

#include <csignal>
#include <filesystem>
#include <thread>

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/driver/adopted/private_kubeconfig.hpp"
#include "harness/driver/adopted/renewed_credentials.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::driver::adopted {
namespace {

namespace fs = std::filesystem;
using runtime::Connection;
using runtime::Task;
using namespace std::literals;

/// What a proxy expects from its client, and what it answers.
using Dialogue = std::vector<std::pair<std::string, std::string>>;

class UserKubeconfig : public ::testing::Test {
 public:
  UserKubeconfig() {
    EXPECT_NE(::mkdtemp(folder.data()), nullptr);
    auto listener = listen(server_tls());
    api_at = listener->local();
    tasks.spawn("api", server.serve(std::move(listener)));
    write("ca.crt", authority.certificate_pem);
    write("login", "#!/bin/sh\ncd \"${0%/*}\" && echo >>calls && cat credential\n");
  }
  ~UserKubeconfig() override { fs::remove_all(folder); }

  std::string write(const std::string& name, const std::string& text) {
    const fs::path path = folder + "/" + name;
    fs::create_directories(path.parent_path());
    EXPECT_TRUE(real.disk().write_atomically(path, text, 0700));
    return path;
  }

  runtime::TlsServerOptions server_tls() {
    const runtime::KeyPair pair =
        real.pki()
            .issue(authority, {.common_name = "server", .dns_names = {"api.invalid"}, .ip_addresses = {"127.0.0.1"}, .server = true})
            .value();
    return {.certificate_pem = pair.certificate_pem, .key_pem = pair.key_pem, .client_ca_pem = authority.certificate_pem, .http2 = true};
  }

  std::unique_ptr<runtime::Listener> listen(std::optional<runtime::TlsServerOptions> tls) {
    return real.network().listen({.at = {"127.0.0.1", 0}, .tls = std::move(tls)}).value();
  }

  client::Kubeconfig load(const std::string& user, const std::string& cluster = "") {
    const std::string text = "current-context: c\ncontexts: [{name: c, context: {cluster: c, user: u}}]\nusers: [{name: u, user: {" + user +
                             "}}]\nclusters: [{name: c, cluster: {certificate-authority: ca.crt, " +
                             (cluster.empty() ? "server: 'https://" + to_text(api_at) + "'" : cluster) + "}}]\n";
    return load_user_access(real, write("config", text), "").value().config;
  }

  /// From now on the plugin gives this token, and the server accepts no other.
  void rotate(const std::string& token, const std::string& expires = "2100-01-01T00:00:00Z") {
    accepted = token;
    write("credential", Json{{"status", {{"token", token}, {"expirationTimestamp", expires}}}}.dump());
  }

  /// "" or the error.
  std::string post(client::KubernetesClient& api) {
    const auto answer = real.run_until_complete(api.raw("POST", "/", "{}"));
    return answer ? "" : answer.error().message;
  }

  Task<void> answer(const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
    runtime::HttpResponse response;
    if (request.headers.get("Authorization") != "Bearer " + accepted && request.peer.common_name != accepted) {
      response.status = 401;
      ++rejected_count;
    }
    (void)co_await responder.send(std::move(response));
  }

  static Task<void> copy(std::shared_ptr<Connection> from, std::shared_ptr<Connection> to) {
    for (;;) {
      const auto bytes = co_await from->read_some();
      if (!bytes || bytes.value().empty()) co_return;
      (void)co_await to->write(bytes.value());
    }
  }

  Task<void> play_proxy(std::unique_ptr<runtime::Listener> listener, Dialogue dialogue) {
    auto arrived = co_await listener->accept();
    const std::shared_ptr<Connection> user = std::move(arrived.value());
    for (const auto& [expected, reply] : dialogue) {
      const auto heard = co_await user->read_some();
      EXPECT_EQ(heard.value(), expected);
      (void)co_await user->write(reply);
    }
    const runtime::ConnectOptions to_api{.to = api_at};
    auto connected = co_await real.network().connect(to_api);
    const std::shared_ptr<Connection> api = std::move(connected.value());
    tasks.spawn("answers", copy(api, user));
    co_await copy(user, api);
  }

  std::string post_through(const std::string& scheme, Dialogue dialogue, const std::string& host = "api.invalid") {
    auto listener = listen(scheme == "https" ? std::optional(server_tls()) : std::nullopt);
    client::KubernetesClient api(real, load("token: first", "server: 'https://" + host + "', proxy-url: '" + scheme + "://me:p%40ss@" +
                                                                to_text(listener->local()) + "'"));
    tasks.spawn("proxy", play_proxy(std::move(listener), std::move(dialogue)));
    return post(api);
  }

  /// The current context is another cluster's, and the second file redefines a name of the first.
  std::string two_clusters() {
    const std::string first = write("a/config",
                                    "\xEF\xBB\xBF"
                                    "current-context: prod\r\nusers: [{name: me, user: {exec: {command: ./login, args: [./x]}, as: "
                                    "admin}}, {name: boss, user: {exec: {command: aws}}}]\r\n");
    const std::string second = write("b/config", R"(current-context: lab
users: [{name: me, user: {token: shadowed}}]
contexts: [{name: lab, context: {cluster: lab, user: me}}, {name: prod, context: {cluster: prod, user: boss}}]
clusters: [{name: lab, cluster: {server: "https://lab.invalid", certificate-authority: ca.crt}}, {name: prod, cluster: {server: "https://prod.invalid"}}])");
    return ":" + folder + "/missing:" + write("empty", "") + ":" + first + "::" + second + ":";
  }

  std::string folder = "/tmp/skidpad-access-XXXXXX";
  runtime::RealRuntime real;
  runtime::KeyPair authority = real.pki().make_ca("ca", 1h).value();
  std::string accepted = "first";
  int rejected_count = 0;
  runtime::Endpoint api_at;
  runtime::HttpServer server{real, std::bind_front(&UserKubeconfig::answer, this)};
  runtime::TaskGroup tasks{real.stop()};
};

TEST_F(UserKubeconfig, IsMergedAsByKubectl) {
  Json current = read_context(real.disk(), two_clusters(), "").value();
  EXPECT_EQ(current["current-context"], "prod");
  EXPECT_EQ(current["users"][0]["user"]["exec"]["command"], "aws");
  const auto refusal = [this](const std::string& list) { return read_context(real.disk(), list, "other").error().message; };
  EXPECT_TRUE(refusal(two_clusters()).ends_with("expected lab, prod"));
  EXPECT_TRUE(refusal(two_clusters() + write("broken", "a: [")).starts_with("reading kubeconfig " + folder + "/broken: yaml: line"));
  EXPECT_EQ(read_context(real.disk(), folder + "/x:" + folder + "/y", "").error().code, runtime::ErrorCode::not_found);
  EXPECT_TRUE(read_context(real.disk(), write("arn:aws:eks", "contexts: [7, [], {name: c}]"), "c"));
}

TEST_F(UserKubeconfig, ForACommandHasOneContextAndIsRemoved) {
  auto file = PrivateKubeconfig::create(real.disk(), two_clusters(), "lab").value();
  const fs::path path = file->path();
  const std::string text = real.disk().read(path).value();
  for (const char* foreign : {"prod", "boss", "shadowed"}) EXPECT_EQ(text.find(foreign), std::string::npos) << text;
  Json document = Json::parse(text);
  EXPECT_EQ(document["current-context"], "lab");
  EXPECT_EQ(document["clusters"][0]["cluster"]["certificate-authority"], folder + "/b/ca.crt");
  EXPECT_EQ(document["users"][0]["user"],
            Json::parse(R"({"as": "admin", "exec": {"args": ["./x"], "command": ")" + folder + R"(/a/./login"}})"));
  EXPECT_EQ(fs::status(path).permissions(), fs::perms::owner_read | fs::perms::owner_write);
  file.reset();
  EXPECT_FALSE(fs::exists(path.parent_path()));
}

TEST_F(UserKubeconfig, ForACommandIsRemovedAfterAKill) {
  const auto die_with_file = [this] {
    const auto file = PrivateKubeconfig::create(real.disk(), two_clusters(), "lab").value();
    write("path", file->path());
    (void)std::raise(SIGKILL);
  };
  EXPECT_EXIT(die_with_file(), ::testing::KilledBySignal(SIGKILL), "");
  const fs::path directory = fs::path(real.disk().read(folder + "/path").value()).parent_path();
  for (int looks = 0; looks < 3000 && fs::exists(directory); ++looks) std::this_thread::sleep_for(10ms);
  EXPECT_FALSE(fs::exists(directory));
}

TEST_F(UserKubeconfig, RunsItsPluginOnceForAllClientsOnExpiryAndOnRejection) {
  rotate("first", "2001-01-01T00:00:00Z");
  const client::Kubeconfig config = load("exec: {command: ./login}");
  client::KubernetesClient one(real, config), other(real, config);
  rotate("second");
  EXPECT_EQ(post(one) + post(other), "");
  EXPECT_EQ(rejected_count, 0);
  rotate("third");
  EXPECT_EQ(post(one) + post(other), "");
  rotate("fourth");
  EXPECT_TRUE(real.run_until_complete(other.watch(client::types::pods)));
  EXPECT_EQ(rejected_count, 2);
  EXPECT_EQ(real.disk().read(folder + "/calls").value().size(), 4U);

  accepted = "nobody";
  write("login", "#!/bin/sh\nexit 3\n");
  EXPECT_NE(post(one), "");
  EXPECT_EQ(post(one), "renewing the credentials: login ended with code 3");
}

TEST_F(UserKubeconfig, ReconnectsWithAPluginsNewCertificate) {
  const auto issue = [this](const std::string& name) {
    const runtime::KeyPair pair = real.pki().issue(authority, {.common_name = name, .client = true}).value();
    write("credential", Json{{"status", {{"clientCertificateData", pair.certificate_pem}, {"clientKeyData", pair.key_pem}}}}.dump());
    accepted = name;
  };
  issue("first");
  client::KubernetesClient api(real, load("exec: {command: ./login}"));
  EXPECT_EQ(post(api), "");
  issue("second");
  EXPECT_EQ(post(api), "");
}

TEST_F(UserKubeconfig, DoesNotWaitForARenewalWhileItsCredentialsAreValid) {
  std::atomic<bool> was_asked = false;
  auto source = renewed_credentials({.credentials = {.token = "first"}, .expires = real.wall_now() + 55s}, real.wall_now() - 1h,
                                    [&was_asked](const std::atomic<bool>& is_abandoned) {
    was_asked = true;
    while (!is_abandoned) std::this_thread::sleep_for(1ms);
    return IssuedCredentials();
  });
  EXPECT_EQ(real.run_until_complete(source->current(real)).value().token, "first");
  source.reset();
  EXPECT_TRUE(was_asked);
}

TEST_F(UserKubeconfig, FollowsItsTokenFile) {
  client::KubernetesClient api(real, load("tokenFile: token"));
  EXPECT_TRUE(post(api).starts_with("tokenFile: "));
  for (const char* token : {"first", "second"}) {
    accepted = token;
    write("token", accepted + "\n");
    EXPECT_EQ(post(api), "");
  }
  write("token", "");
  EXPECT_EQ(post(api), "") << "it is being rewritten";
}

TEST_F(UserKubeconfig, ReachesItsServerThroughEachKindOfProxy) {
  const auto connect = [](const std::string& to) {
    return "CONNECT " + to + ":443 HTTP/1.1\r\nHost: " + to + ":443\r\nProxy-Authorization: Basic bWU6cEBzcw==\r\n\r\n";
  };
  const std::string established = "HTTP/1.0 200 Connection established\r\n\r\n";
  for (const char* scheme : {"http", "https"}) EXPECT_EQ(post_through(scheme, {{connect("api.invalid"), established}}), "");
  EXPECT_EQ(post_through("socks5",
                         {{"\5\2\0\2"s, "\5\2"}, {"\1\2me\4p@ss", "\1\0"s}, {"\5\1\0\3\13api.invalid\1\273"s, "\5\0\0\1\0\0\0\0\0\0"s}}),
            "");
  EXPECT_TRUE(post_through("http", {{connect("api.invalid"), "HTTP/1.1 407 Log in\r\n\r\n"}}).ends_with("it answered HTTP/1.1 407 Log in"));
  EXPECT_NE(post_through("http", {{connect("other.invalid"), established}}, "other.invalid").find("failed to verify certificate"),
            std::string::npos);
}

}  // namespace
}  // namespace skidpad::driver::adopted
