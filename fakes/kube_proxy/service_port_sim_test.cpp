#include <gtest/gtest.h>

#include "fakes/kube_proxy/kube_proxy.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::fakes::kube_proxy {
namespace {

using namespace std::chrono_literals;
using runtime::Connection;
using runtime::Runtime;
using runtime::Task;

/// kube-proxy on n1, with a Service whose endpoints may be the servers on n2 and n3.
class ServiceSim : public testing::Test {
 protected:
  using Outcomes = std::map<std::string, int>;

  ServiceSim() : world_({}) {
    world_.register_program("kube-proxy", kube_proxy_main);
    world_.register_program("api", [this](Runtime& runtime, const std::vector<std::string>&) { return api_.serve(runtime); });
    world_.register_program("server", [this](Runtime& runtime, const std::vector<std::string>&) { return serve(runtime); });
    world_.register_program("client", [this](Runtime& runtime, const std::vector<std::string>&) { return call(runtime); });
    for (const char* name : {"n1", "n2", "n3"}) world_.add_machine({.name = name, .address = std::string("10.0.0.") + name[1]});
    api_.put(client::types::services,
             Json::parse(R"({"metadata":{"name":"web","namespace":"ns"},"spec":{"clusterIP":"10.96.0.7","ports":[{"port":80}]}})"));
    set_endpoints({"10.0.0.2", "10.0.0.3"});
    EXPECT_TRUE(world_.machine("n1")->disk().write_atomically(
        "/kubeconfig", client::write_kubeconfig(client::testing::SmallApi::kubeconfig("10.0.0.1")), 0644));
    start("n1", "api");
    start("n1", "kube-proxy", {"--kubeconfig=/kubeconfig"});
    start("n2", "server");
    start("n3", "server");
    pass(5s);
  }

  void set_endpoints(const std::vector<std::string>& addresses) {
    Json slice = Json::parse(
        R"({"metadata":{"name":"web-1","namespace":"ns","labels":{"kubernetes.io/service-name":"web"}},"ports":[{"port":8080}],)"
        R"("endpoints":[]})");
    for (const std::string& address : addresses) slice["endpoints"].push_back({{"addresses", Json::array({address})}});
    api_.put(client::types::endpoint_slices, std::move(slice));
    pass(50ms);
  }

  void start(const std::string& machine, const std::string& program, std::vector<std::string> arguments = {}) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = std::move(arguments);
    ASSERT_TRUE(world_.machine(machine)->start(std::move(spec)));
  }

  void pass(runtime::Duration time) { world_.run_until(world_.now() + time); }

  /// What so many new connections come to: the name of the server that answers, "refused", "closed" or "hung".
  Outcomes connect(int count) {
    for (int i = 0; i < count; ++i) start("n1", "client");
    world_.run_until(world_.now() + 1min, [&] { return ended_ == count; });
    ended_ = 0;
    return std::exchange(outcomes_, {});
  }

  Task<int> call(Runtime& runtime) {
    runtime::ConnectOptions options;
    options.to = {"10.96.0.7", 80};
    auto connection = co_await runtime.network().connect(options);
    std::string outcome = "refused";
    if (connection) {
      co_await runtime.sleep_for(pause_);
      (void)co_await connection.value()->write("hello");
      const auto answer = co_await runtime::with_timeout<std::string>(runtime, 5s, connection.value()->read_some(), "reading");
      outcome = answer && !answer.value().empty() ? answer.value() : "closed";
      if (!answer && answer.error().code == runtime::ErrorCode::timeout) outcome = "hung";
    }
    ++outcomes_[outcome];
    ++ended_;
    co_return 0;
  }

  Task<void> answer(Runtime& runtime, std::unique_ptr<Connection> connection) {
    const auto request = co_await connection->read_some();
    if (!request || request.value() != "hello") co_return;
    ++requests_;
    (void)co_await connection->write(runtime.host_name());
  }

  Task<int> serve(Runtime& runtime) {
    runtime::ListenOptions listen;
    listen.at.port = 8080;
    const auto listener = runtime.network().listen(listen);
    runtime::TaskGroup sessions(runtime.stop());
    while (true) {
      auto connection = co_await listener.value()->accept();
      if (!connection) co_return 1;
      sessions.spawn("session", answer(runtime, std::move(connection.value())));
    }
  }

  runtime::Duration pause_{};  ///< of a client, between connecting and writing
  int requests_ = 0;
  int ended_ = 0;
  Outcomes outcomes_;
  client::testing::SmallApi api_;
  runtime::sim::World world_;
};

TEST_F(ServiceSim, ASilentEndpointHangsItsShareOfConnectionsUntilItLeavesTheService) {
  world_.machine("n2")->power_off();
  for (int round = 0; round < 2; ++round) {
    Outcomes outcomes = connect(200);
    EXPECT_NEAR(outcomes["hung"], 100, 25);
    EXPECT_EQ(outcomes["hung"] + outcomes["n3"], 200);
  }
  set_endpoints({"10.0.0.3"});
  EXPECT_EQ(connect(20), (Outcomes{{"n3", 20}}));
}

TEST_F(ServiceSim, AnEndpointThatRefusesFailsItsShareOfConnections) {
  world_.machine("n2")->processes().front()->signal(runtime::Signal::kill);
  Outcomes outcomes = connect(200);
  EXPECT_NEAR(outcomes["closed"], 100, 25);
  EXPECT_EQ(outcomes["closed"] + outcomes["n3"], 200);
}

TEST_F(ServiceSim, WithoutEndpointsConnectionsAreRefused) {
  set_endpoints({});
  EXPECT_EQ(connect(3), (Outcomes{{"refused", 3}}));
  set_endpoints({"10.0.0.2"});
  EXPECT_EQ(connect(3), (Outcomes{{"n2", 3}}));
}

TEST_F(ServiceSim, AnOpenConnectionStaysWhenItsEndpointLeaves) {
  set_endpoints({"10.0.0.2"});
  pause_ = 3s;
  start("n1", "client");
  pass(1s);
  set_endpoints({});
  pass(5s);
  EXPECT_EQ(outcomes_, (Outcomes{{"n2", 1}}));
}

TEST_F(ServiceSim, AnEndpointThatReturnsGetsOnlyRequestsThatAreStillAwaited) {
  set_endpoints({"10.0.0.2"});
  world_.machine("n2")->power_off();
  EXPECT_EQ(connect(5), (Outcomes{{"hung", 5}}));
  start("n1", "client");
  pass(500ms);
  world_.machine("n2")->power_on();
  start("n2", "server");
  pass(3min);
  EXPECT_EQ(outcomes_, (Outcomes{{"n2", 1}}));
  EXPECT_EQ(requests_, 1);
}

TEST_F(ServiceSim, AThirdChangeInARowWaitsForTheMinimumSyncPeriod) {
  set_endpoints({"10.0.0.3"});
  set_endpoints({"10.0.0.2"});
  set_endpoints({"10.0.0.3"});
  EXPECT_EQ(connect(5), (Outcomes{{"n2", 5}}));
  pass(1s);
  EXPECT_EQ(connect(5), (Outcomes{{"n3", 5}}));
}

}  // namespace
}  // namespace skidpad::fakes::kube_proxy
