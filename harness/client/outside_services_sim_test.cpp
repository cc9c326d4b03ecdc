// Services that belong to the owner of a cluster: Prometheus and management controllers, as small models of them answer.
#include <gtest/gtest.h>

#include "harness/client/prometheus.hpp"
#include "harness/client/redfish.hpp"
#include "harness/runtime/http/http_server.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::client {
namespace {

using namespace std::chrono_literals;
using runtime::HttpRequest;
using runtime::HttpResponse;
using runtime::Runtime;
using runtime::Task;

/// A machine "service" that answers by a function, and a machine "user" that runs a task.
class Lab {
 public:
  explicit Lab(std::function<HttpResponse(const HttpRequest&)> answer) : world_(runtime::sim::WorldOptions()) {
    for (const char* name : {"service", "user"}) {
      runtime::sim::MachineSpec spec;
      spec.name = name;
      spec.address = name == std::string_view("service") ? "10.0.0.1" : "10.0.0.2";
      world_.add_machine(std::move(spec));
    }
    world_.register_program("service", [answer](Runtime& runtime, std::vector<std::string>) { return serve(runtime, answer); });
    start("service", "service");
  }
  void run(std::function<Task<void>(Runtime&)> story) {
    bool ended = false;
    world_.register_program("user", [&ended, story](Runtime& runtime, std::vector<std::string>) { return tell(runtime, story, ended); });
    start("user", "user");
    world_.run_until(world_.now() + 10min, [&] { return ended; });
    EXPECT_TRUE(ended);
  }
  runtime::sim::World& world() { return world_; }

 private:
  static Task<int> serve(Runtime& runtime, std::function<HttpResponse(const HttpRequest&)> answer) {
    runtime::HttpHandler handler = [&answer](const HttpRequest& request, runtime::HttpResponder& responder) {
      return respond(answer(request), responder);
    };
    runtime::HttpServer server(runtime, std::move(handler));
    runtime::ListenOptions listen;
    listen.at.port = 80;
    auto listener = runtime.network().listen(std::move(listen));
    co_await server.serve(std::move(listener.value()));
    co_return 0;
  }
  static Task<void> respond(HttpResponse answer, runtime::HttpResponder& responder) { (void)co_await responder.send(std::move(answer)); }
  static Task<int> tell(Runtime& runtime, std::function<Task<void>(Runtime&)> story, bool& ended) {
    co_await story(runtime);
    ended = true;
    co_return 0;
  }
  void start(const std::string& machine, const std::string& program) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    ASSERT_TRUE(world_.machine(machine)->start(std::move(spec)).has_value());
  }
  runtime::sim::World world_;
};

HttpResponse json(int status, std::string body) {
  HttpResponse response;
  response.status = status;
  response.body = std::move(body);
  return response;
}

const std::string firing = R"({"status":"success","data":{"alerts":[
  {"labels":{"alertname":"Watchdog","severity":"none"},"state":"firing"},
  {"labels":{"alertname":"etcdNoLeader","severity":"critical","instance":"10.0.0.1:2379"},"state":"firing"},
  {"labels":{"alertname":"KubeAPIDown","severity":"critical"},"state":"pending"}]}})";

TEST(Prometheus, NamesTheAlertsThatCountAndFire) {
  AlertSource source;
  const auto critical = firing_alerts_in(firing, source);
  ASSERT_TRUE(critical.has_value());
  EXPECT_EQ(critical.value(), std::vector<std::string>{"etcdNoLeader (instance 10.0.0.1:2379)"});
  source.alerts = {"Watchdog", "KubeAPIDown"};
  EXPECT_EQ(firing_alerts_in(firing, source).value(), std::vector<std::string>{"Watchdog"});
  EXPECT_FALSE(firing_alerts_in("<html>", source).has_value());
  EXPECT_FALSE(firing_alerts_in(R"({"status":"error","error":"no"})", source).has_value());
}

TEST(Prometheus, IsAskedBelowItsPathWithTheTokenOfTheDay) {
  std::vector<std::string> asked;
  Lab lab([&asked](const HttpRequest& request) {
    asked.push_back(request.target + " " + std::string(request.headers.get("Authorization")));
    return asked.size() < 3 ? json(200, firing) : json(503, "");
  });
  lab.run([](Runtime& runtime) -> Task<void> {
    AlertSource source;
    source.url = "http://10.0.0.1/prometheus/";
    source.token_file = "/token";
    (void)runtime.disk().write("/token", "one\n");
    auto first = co_await firing_alerts(runtime, source);
    EXPECT_TRUE(first && first.value().size() == 1);
    (void)runtime.disk().write("/token", "two\r\n");
    (void)co_await firing_alerts(runtime, source);
    auto away = co_await firing_alerts(runtime, source);
    EXPECT_FALSE(away.has_value());
  });
  ASSERT_EQ(asked.size(), 3u);
  EXPECT_EQ(asked[0], "/prometheus/api/v1/alerts Bearer one");
  EXPECT_EQ(asked[1], "/prometheus/api/v1/alerts Bearer two");
}

/// One computer whose power takes three questions to change.
struct Controller {
  std::string state = "On";
  std::string wanted;
  int looks_left = 0;
  std::vector<std::string> resets;
  std::string allowed = R"("On","ForceOff","GracefulShutdown")";
  std::size_t computers = 1;

  HttpResponse answer(const HttpRequest& request) {
    if (request.headers.get("Authorization") != "Basic YWRtaW46cyBlOmNyZXQ=") {
      return json(401, R"({"error":{"@Message.ExtendedInfo":[{"Message":"No such user."}]}})");
    }
    if (request.target == "/redfish/v1/Systems") {
      std::string members;
      for (std::size_t i = 1; i <= computers; ++i) {
        members += (i > 1 ? "," : "") + std::string(R"({"@odata.id":"/redfish/v1/Systems/)") + std::to_string(i) + "\"}";
      }
      return json(200, R"({"Members":[)" + members + "]}");
    }
    if (request.method == "POST") {
      resets.push_back(request.target + " " + request.body);
      wanted = request.body.find("ForceOff") != std::string::npos ? "Off" : "On";
      looks_left = 3;
      return json(204, "");
    }
    if (looks_left > 0 && --looks_left == 0) state = wanted;
    return json(200, R"({"PowerState":")" + state +
                         R"(","Actions":{"#ComputerSystem.Reset":{"target":"/redfish/v1/Systems/1/Actions/Reset",)"
                         R"("ResetType@Redfish.AllowableValues":[)" +
                         allowed + "]}}}");
  }
};

RedfishAccess access() {
  RedfishAccess access;
  access.url = "http://10.0.0.1";
  access.user = "admin";
  access.password_file = "/password";
  return access;
}

Task<void> switch_off_and_on(Runtime& runtime, const Controller& controller) {
  (void)runtime.disk().write("/password", "s e:cret\nnot this");
  auto off = co_await set_power_by_redfish(runtime, access(), false);
  EXPECT_TRUE(off.has_value());
  EXPECT_EQ(controller.state, "Off");
  auto again = co_await set_power_by_redfish(runtime, access(), false);
  EXPECT_TRUE(again.has_value());
  EXPECT_EQ(controller.resets.size(), 1u) << "it was off";
  auto on = co_await set_power_by_redfish(runtime, access(), true);
  EXPECT_TRUE(on.has_value());
  auto state = co_await power_by_redfish(runtime, access());
  EXPECT_TRUE(state && state.value() == "On");
}

TEST(Redfish, ReturnsWhenThePowerIsAsItWasAskedFor) {
  Controller controller;
  controller.allowed = R"("ForceOn","ForceOff")";
  Lab lab([&controller](const HttpRequest& request) { return controller.answer(request); });
  lab.run([&controller](Runtime& runtime) { return switch_off_and_on(runtime, controller); });
  ASSERT_EQ(controller.resets.size(), 2u);
  EXPECT_EQ(controller.resets[0], R"(/redfish/v1/Systems/1/Actions/Reset {"ResetType":"ForceOff"})");
  EXPECT_EQ(controller.resets[1], R"(/redfish/v1/Systems/1/Actions/Reset {"ResetType":"ForceOn"})");
}

HttpResponse redirect(int status, const std::string& location) {
  HttpResponse response = json(status, "");
  response.headers.set("Location", location);
  return response;
}

TEST(Redfish, FollowsRedirectsToAFinalSlashWithMethodAndBody) {
  for (const auto& way : {std::pair(308, ""), std::pair(301, "http://10.0.0.1:80"), std::pair(307, "//10.0.0.1")}) {
    Controller controller;
    Lab lab([&](HttpRequest request) {
      if (!request.target.ends_with('/')) return redirect(way.first, way.second + request.target + "/");
      request.target.pop_back();
      return controller.answer(request);
    });
    lab.run([&controller](Runtime& runtime) { return switch_off_and_on(runtime, controller); });
    EXPECT_EQ(controller.resets.size(), 2u) << way.first;
  }
}

Task<void> ask_in_vain(Runtime& runtime, std::string& why) {
  (void)runtime.disk().write("/password", "s e:cret");
  const auto state = co_await power_by_redfish(runtime, access());
  if (!state) why = state.error().message;
}

TEST(Redfish, FollowsNoRedirectToAnotherServerOrInACircle) {
  for (const std::string location :
       {"http://10.0.0.2/", "//10.0.0.2/", "http://10.0.0.1:81/", "https://10.0.0.1:80/", "http://10.0.0.1@10.0.0.2/", "Systems"}) {
    Lab lab([&](const HttpRequest&) { return redirect(308, location); });
    std::string why;
    lab.run([&why](Runtime& runtime) { return ask_in_vain(runtime, why); });
    EXPECT_NE(why.find(location == "Systems" ? "more than 5 redirects" : "redirects to another server"), std::string::npos)
        << location << ": " << why;
  }
}

TEST(Redfish, SaysWhatItsControllerRefusesAndChoosesNoComputerByItself) {
  Controller controller;
  controller.computers = 2;
  Lab lab([&controller](const HttpRequest& request) { return controller.answer(request); });
  lab.run([](Runtime& runtime) -> Task<void> {
    (void)runtime.disk().write("/password", "wrong");
    auto refused = co_await set_power_by_redfish(runtime, access(), false);
    EXPECT_TRUE(!refused && refused.error().message.find("does not accept user and password: No such user.") != std::string::npos)
        << refused.error().message;
    (void)runtime.disk().write("/password", "s e:cret");
    auto two = co_await set_power_by_redfish(runtime, access(), false);
    EXPECT_TRUE(!two && two.error().message.find("manages 2 computers") != std::string::npos) << two.error().message;
  });
  EXPECT_TRUE(controller.resets.empty());
}

}  // namespace
}  // namespace skidpad::client
