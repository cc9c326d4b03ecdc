#include <gtest/gtest.h>

#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/world.hpp"
#include "harness/workload/prober.hpp"

namespace skidpad::workload {
namespace {

using namespace std::chrono_literals;

constexpr std::uint16_t node_port = 30080;
constexpr std::uint16_t proxy_port = 10256;

Task<int> serve_port(Runtime& runtime, std::vector<std::string> arguments) {
  runtime::ListenOptions listen;
  listen.at.port = static_cast<std::uint16_t>(std::stoi(arguments.at(0)));
  runtime::HttpServer server(runtime, [](const runtime::HttpRequest&, runtime::HttpResponder& responder) -> Task<void> {
    runtime::HttpResponse response;
    (void)co_await responder.send(std::move(response));
  });
  co_await server.serve(std::move(runtime.network().listen(listen).value()));
  co_return 0;
}

/// Two nodes with kube-proxy; the Service works on the second.
class HttpQuestionSim : public testing::Test {
 protected:
  HttpQuestionSim() : world_({}) {
    world_.register_program("server", serve_port);
    world_.register_program("user", [this](Runtime& runtime, const std::vector<std::string>&) { return ask_four_times(runtime); });
    for (const char* name : {"n1", "n2", "n3"}) world_.add_machine({.name = name, .address = std::string("10.0.0.") + name[1]});
    start("n1", "server", proxy_port);
    start("n2", "server", proxy_port);
    start("n2", "server", node_port);
  }

  void start(const std::string& machine, const std::string& program, std::uint16_t port) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = {std::to_string(port)};
    ASSERT_TRUE(world_.machine(machine)->start(std::move(spec)));
    world_.run_until(world_.now() + 1min);
  }

  Task<int> ask_four_times(Runtime& runtime) {
    HttpQuestion question(runtime, {{"10.0.0.1", node_port}, {"10.0.0.2", node_port}}, "/", 1s);
    for (int i = 0; i < 4; ++i) {
      const auto answer = co_await runtime::with_timeout<void>(runtime, 1s, question.ask(), "probe");
      answers_.push_back(answer.has_value());
    }
    co_return 0;
  }

  std::vector<bool> answers_;
  runtime::sim::World world_;
};

TEST_F(HttpQuestionSim, AServiceThatFailsOnAHealthyNodeIsNotTriedOnAnother) {
  start("n3", "user", node_port);
  EXPECT_EQ(answers_, std::vector({false, false, false, false}));
}

TEST_F(HttpQuestionSim, ANodeThatIsDownCostsOneProbe) {
  world_.machine("n1")->power_off();
  start("n3", "user", node_port);
  EXPECT_EQ(answers_, std::vector({false, true, true, true}));
}

}  // namespace
}  // namespace skidpad::workload
