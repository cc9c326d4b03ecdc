// Five hosts, each with an agent and one member of a service. The test plays the controller, and a container runtime as /proc shows it.
#include "controllers/health_agent/health_agent.hpp"

#include <gmock/gmock.h>

#include "controllers/common/health/report_feed.hpp"
#include "controllers/health_agent/probe.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::health_agent::health_agent_sim_test {

using namespace std::chrono_literals;
using runtime::Signal;
using runtime::sim::SimProcess;
using ::testing::ElementsAre;
using ::testing::IsEmpty;

struct Host {
  runtime::sim::Machine* machine = nullptr;
  std::shared_ptr<SimProcess> agent, member;
  std::string id;
  std::vector<int> statuses = {200};  ///< what its own agent is answered, in turn
  std::vector<std::string> requests;  ///< of its own agent
};

class Hosts {
 public:
  explicit Hosts(std::uint64_t seed = 1) : world(runtime::sim::WorldOptions{.seed = seed}) {
    world.register_program("health-agent", health_agent_main);
    world.register_program("api", [this](Runtime& runtime, auto) { return api.serve(runtime); });
    world.register_program("member", [this](Runtime& runtime, auto) { return serve(runtime); });
    world.register_program("controller", [this](Runtime& runtime, auto) { return follow(runtime); });
    auto& center = world.add_machine({"center", "10.0.0.100", "", ""});
    start(center, "api");
    start(center, "controller");
    check.namespace_name = "kube-system";
    check.name = "db";
    check.probe = {80, "GET /health HTTP/1.0", 2s, 2s};
    check.outage = health::OutageRule{5, 3, 20s, 40s};
    for (int i = 0; i < 5; ++i) {
      hosts[i].machine = &world.add_machine({name(i), address(i), "", ""});
      write(i, "/etc/kubeconfig", client::write_kubeconfig(api.kubeconfig("10.0.0.100")));
      start_member(i);
      start_agent(i);
      check.targets.push_back(
          {"db-" + name(i), "db", "containerd://" + hosts[i].id, name(i), address(i), {name(i), name((i + 1) % 5), name((i + 2) % 5)}});
    }
    assign();
    pass(5s);
  }

  static std::string name(int i) { return std::to_string(i); }
  static std::string address(int i) { return "10.0.0." + std::to_string(i + 1); }

  void assign() {
    health::Assignment assignment{{check}, {}};
    if (second_check) assignment.checks.push_back(*second_check);
    for (int i = 0; i < 5; ++i) assignment.peers[name(i)] = address(i);
    for (int i = 0; i < 5; ++i) api.put(client::types::config_maps, health::assignment_config_map(name(i), assignment));
  }
  void start_agent(int i) {
    if (hosts[i].agent) hosts[i].agent->signal(Signal::kill);
    world.run_until(world.now() + 1ms);
    hosts[i].agent = start(*hosts[i].machine, "health-agent",
                           {"--kubeconfig=/etc/kubeconfig", "--node-name=" + name(i), "--node-address=" + address(i)});
  }
  void hang(int i) { hosts[i].member->signal(Signal::stop); }
  void lose_api() {
    api.refuse = [](const auto&) { return 503; };
  }
  void cut(const std::string& one, const std::string& other) {
    world.set_link(one, other, {.cut = true});
    world.set_link(other, one, {.cut = true});
  }
  /// Meanwhile members that have ended start again, as under a kubelet.
  void pass(Duration time) {
    for (const Instant due = world.now() + time; world.now() < due;) {
      world.run_until(world.now() + 100ms);
      for (int i = 0; i < 5; ++i) {
        if (hosts[i].member->alive()) continue;
        ended.push_back(i);
        ended_at.push_back(world.now());
        start_member(i);
      }
    }
  }
  /// Until the first host reports that of its member.
  Duration time_until(ProbeStatus wanted) {
    const Instant began = world.now();
    world.run_until(began + 60s, [&] { return status == wanted; });
    return world.now() - began;
  }

  client::testing::SmallApi api;
  runtime::sim::World world;
  Host hosts[5];
  AssignedCheck check;
  std::optional<AssignedCheck> second_check;
  std::string listen_address;
  ProbeStatus status = ProbeStatus::init;
  std::vector<int> ended;
  std::vector<Instant> ended_at;

 private:
  static std::shared_ptr<SimProcess> start(runtime::sim::Machine& machine, const std::string& program,
                                           std::vector<std::string> arguments = {}) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = std::move(arguments);
    return machine.start(spec).value()->shared_from_this();
  }
  void write(int i, const std::string& path, const std::string& text) {
    runtime::Disk& disk = hosts[i].machine->disk();
    ASSERT(disk.make_directories(runtime::parent_path(path)) && disk.write(path, text));
  }
  void start_member(int i) {
    Host& host = hosts[i];
    (void)host.machine->disk().remove_recursively("/proc");
    host.member = start(*host.machine, "member");
    host.id = runtime::to_hex(runtime::sha256(world.random().uuid()));
    const std::string pid = std::to_string(host.member->id().pid);
    write(i, "/var/log/containers/db-" + name(i) + "_kube-system_db-" + host.id + ".log", "");
    write(i, "/proc/" + pid + "/cgroup", "0::/../../kubelet-kubepods-burstable.slice/cri-containerd-" + host.id + ".scope\n");
    write(i, "/proc/" + pid + "/stat",
          pid + " (a) b) S 7 9 9 0 -1 4194560 1 0 0 0 5 3 0 0 20 0 9 0 " + std::to_string(host.member->id().start_time) + " 1000 20\n");
  }
  Task<int> serve(Runtime& runtime) {
    Host& host = hosts[std::stoi(runtime.host_name())];
    runtime::ListenOptions options;
    options.at = {listen_address, 80};
    const auto listener = std::move(runtime.network().listen(options).value());
    while (true) {
      const auto connection = co_await listener->accept();
      const auto request = co_await connection.value()->read_some();
      if (request && host.machine->owns_address(connection.value()->remote().address)) host.requests.push_back(request.value());
      (void)co_await connection.value()->write("HTTP/1.0 " + std::to_string(host.statuses[host.requests.size() % host.statuses.size()]) +
                                               " \r\n\r\n");
    }
  }
  Task<int> follow(Runtime& runtime) {
    health::ReportFeed feed(runtime, "0", {address(0), health::agent_port});
    while (true) {
      const auto pulled = co_await feed.pull(5s, 8s);
      if (pulled) status = feed.finding({"kube-system/db", "db-0"}, check.targets.empty() ? "" : check.targets[0].instance).status;
      else co_await runtime.sleep_for(100ms);
    }
  }
};

TEST(HealthAgent, ReadsOnlyWholeStatusLines) {
  EXPECT_EQ(status_of_answer("HTTP/1.1 204\r\n"), 204);
  for (const char* bad : {"", "HTTP/1.1 20", "HTTP/1.1 2000 OK", "HTTP/1.1 -20 OK", "SSH-2.0- 200 OK"}) {
    EXPECT_EQ(status_of_answer(bad), std::nullopt) << bad;
  }
}

TEST(HealthAgent, TakesAsLongAsItsSettingsSay) {
  for (const health::ProbeSettings& probe :
       {health::ProbeSettings{80, "HEAD /a HTTP/1.1", 2s, 2s, 2, 3}, {80, "GET /b HTTP/1.0", 5s, 1s, 4, 2}}) {
    Hosts it;
    it.check.probe = probe;
    it.assign();
    it.pass(21s);
    EXPECT_THAT(it.hosts[0].requests.back(), ::testing::StartsWith(probe.request_line + "\r\n"));
    const auto expect_time = [&](ProbeStatus status, Duration most) {
      EXPECT_THAT(it.time_until(status), ::testing::AllOf(::testing::Gt(most - probe.interval), ::testing::Lt(most + 50ms)));
    };
    it.hosts[0].statuses = {500};
    expect_time(ProbeStatus::down, probe.interval * probe.unhealthy_threshold);
    it.hosts[0].statuses = {302};
    expect_time(ProbeStatus::up, probe.interval * probe.healthy_threshold);
    it.hang(0);
    it.hosts[0].machine->set_clock_offset(-1h);
    expect_time(ProbeStatus::down, (probe.interval + probe.response_timeout) * probe.unhealthy_threshold);
  }
}

TEST(HealthAgent, IgnoresFlapsBelowTheThresholds) {
  Hosts it;
  it.hosts[0].statuses = {500, 500, 200};
  EXPECT_EQ(it.time_until(ProbeStatus::down), 60s);
  it.hosts[0].statuses = {500};
  it.pass(7s);
  it.hosts[0].statuses = {200, 500};
  EXPECT_EQ(it.time_until(ProbeStatus::up), 60s);
  it.check.probe.request_line.clear();
  it.assign();
  EXPECT_LT(it.time_until(ProbeStatus::up), 3s);
}

TEST(HealthAgent, IsHeardAfterLosingItsDiskAndItsTime) {
  Hosts it;
  ASSERT_TRUE(it.hosts[0].machine->disk().remove_recursively("/var/lib/health-agent"));
  it.hosts[0].machine->set_clock_offset(-1h);
  it.start_agent(0);
  it.hosts[0].statuses = {500};
  EXPECT_LT(it.time_until(ProbeStatus::down), 5s);
}

TEST(HealthAgent, FindsWhatListensOnLoopback) {
  Hosts it;
  it.listen_address = "127.0.0.1";
  it.hosts[0].member->signal(Signal::kill);
  it.pass(1s);
  EXPECT_EQ(it.time_until(ProbeStatus::down), 60s);
}

TEST(HealthAgent, EndsOnlyTheOrderedInstanceAndNoHealthyOne) {
  Hosts it;
  it.hosts[0].statuses = it.hosts[1].statuses = {500};
  it.pass(7s);
  for (int i : {0, 1, 2, 3, 4}) it.check.targets[i].recreate = true;
  it.check.targets[3].reporters = {"0"};
  it.start_agent(4);  // has no verdict yet
  it.check.targets[1].instance = "containerd://earlier";
  it.assign();
  it.pass(200ms);
  EXPECT_THAT(it.ended, ElementsAre(0));
  it.start_agent(0);
  it.pass(60s);
  EXPECT_THAT(it.ended, ElementsAre(0));
}

TEST(HealthAgent, RecreatesOneAtATimeWithoutTheApiAndTellsLater) {
  for (std::uint64_t seed = 1; seed <= 8; ++seed) {
    Hosts it(seed);
    it.check.outage->quorum = 2;
    it.assign();
    it.pass(100ms);
    if (seed % 2 == 0) it.cut("0", "4"), it.cut("1", "4");  // prolongs both claims
    it.lose_api();
    it.hang(0);
    it.hang(1);
    it.pass(45s);
    ASSERT_EQ(it.ended.size(), 2U) << seed;
    EXPECT_GE(it.ended_at[1] - it.ended_at[0], 2s) << seed;
    it.start_agent(0);
    it.api.refuse = nullptr;
    it.pass(3s);
    std::vector<std::string> reasons;
    for (const auto& [key, event] : it.api.all(client::types::events)) {
      if (event["source"]["host"] == "0") reasons.push_back(event["reason"]);
    }
    EXPECT_THAT(reasons, ElementsAre("Removing", "Creating", "Reconciled")) << seed;
  }
}

TEST(HealthAgent, HoldsBackWithoutTheApi) {
  const std::pair<const char*, void (*)(Hosts&)> cases[] = {
      {"below the quorum", [](Hosts& it) { it.hang(1), it.hang(2); }},
      {"below the quorum of another check",
       [](Hosts& it) { it.second_check.emplace(it.check).name = "all", it.second_check->outage->quorum = 5; }},
      {"in recovery", [](Hosts& it) { it.check.targets[0].in_recovery = true; }},
      {"strategy none", [](Hosts& it) { it.check.outage.reset(); }},
      {"in a minority", [](Hosts& it) { it.check.outage->quorum = 0, it.cut("0", "2"), it.cut("0", "3"), it.cut("0", "4"); }},
      {"cut off from the reporters", [](Hosts& it) { it.check.outage->quorum = 0, it.cut("0", "1"), it.cut("0", "2"); }},
  };
  for (const auto& [name, prepare] : cases) {
    Hosts it;
    prepare(it);
    it.assign();
    it.pass(100ms);
    it.lose_api();
    it.hang(0);
    it.pass(90s);
    EXPECT_THAT(it.ended, IsEmpty()) << name;
  }
}

TEST(HealthAgent, GivesMembersTimeWhenTheQuorumIsBack) {
  Hosts it;
  it.lose_api();
  for (Host& host : it.hosts) host.statuses = {503};
  it.pass(30s);
  for (int i : {2, 3, 4}) it.hosts[i].statuses = {200};
  it.pass(10s);
  it.hosts[1].statuses = {200};
  it.pass(20s);
  EXPECT_THAT(it.ended, ElementsAre(0));
}

TEST(HealthAgent, LeavesItToTheControllerWhileAReporterReachesTheApi) {
  Hosts it;
  it.cut("0", "center");
  it.hang(0);
  it.pass(60s);
  EXPECT_THAT(it.ended, IsEmpty());
}

TEST(HealthAgent, KeepsWindowsAndTheStormLimitFromItsDisk) {
  Hosts it;
  it.lose_api();
  it.start_agent(0);
  it.hosts[0].statuses = {500};
  it.pass(39s);
  EXPECT_THAT(it.ended, IsEmpty());
  it.pass(160s);
  ASSERT_EQ(it.ended.size(), 6U);
  EXPECT_GE(it.ended_at[1] - it.ended_at[0], 20s);
  EXPECT_GE(it.ended_at[5] - it.ended_at[4], 60s);
}

}  // namespace skidpad::controllers::health_agent::health_agent_sim_test
