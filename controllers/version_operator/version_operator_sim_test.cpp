// The whole program in a simulated world: two operators and a small control plane that hosts itself.
#include "controllers/version_operator/version_operator.hpp"

#include <gtest/gtest.h>

#include "controllers/version_operator/testing/small_control_plane.hpp"
#include "harness/runtime/sim/sim_disk.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::controllers::version_operator {
namespace {

using runtime::sim::SimProcess;
using runtime::sim::World;
using testing::SmallControlPlane;
using namespace std::chrono_literals;

class VersionOperatorTest : public ::testing::Test {
 protected:
  VersionOperatorTest() {
    world.register_program("api", [this](runtime::Runtime& runtime, std::vector<std::string>) { return plane.serve_api(runtime); });
    world.register_program("api-server", [this](runtime::Runtime& runtime, std::vector<std::string> arguments) {
      return plane.serve_version(runtime, std::stoi(arguments.at(0)));
    });
    world.register_program("provider",
                           [this](runtime::Runtime& runtime, std::vector<std::string>) { return plane.serve_provider(runtime); });
    world.register_program("version-operator", version_operator_main);
    add_machine("api", "10.0.0.1");
    for (const char* name : {"o1", "o2"}) add_machine(name, std::string("10.0.0.1") + name[1]);
    start("api", "api");
    add_machine("provider", "10.0.0.2");
    start("provider", "provider");
    for (int i = 1; i <= testing::node_count; ++i) {
      add_machine(SmallControlPlane::node_name(i), SmallControlPlane::address(i));
      start(SmallControlPlane::node_name(i), "api-server", {std::to_string(i)});
    }
    start_operators();
    EXPECT_TRUE(run_until([this] { return plane.status("version") == "v1.32.13"; }, 60s)) << "it makes its object and looks";
  }

  void add_machine(const std::string& name, const std::string& address) {
    runtime::sim::MachineSpec spec;
    spec.name = name;
    spec.address = address;
    runtime::Disk& disk = world.add_machine(spec).disk();
    EXPECT_TRUE(disk.write("/kubeconfig", client::write_kubeconfig(client::testing::SmallApi::kubeconfig("10.0.0.1"))));
  }
  void start(const std::string& machine, const std::string& program, std::vector<std::string> arguments = {}) {
    runtime::ProcessSpec spec;
    spec.executable = "/bin/" + program;
    spec.arguments = std::move(arguments);
    ASSERT_TRUE(world.machine(machine)->start(std::move(spec)));
  }
  void start_operators() {
    for (const char* name : {"o1", "o2"}) {
      if (world.machine(name)->processes().empty()) {
        start(name, "version-operator",
              {"--kubeconfig=/kubeconfig", "--provider=10.0.0.2:7070", "--min-ready-period=2s", "--progress-deadline=2m",
               "--settle-period=20s"});
      }
    }
  }
  void kill_leader() {
    const Json* lease = plane.api.get(client::types::leases, "kube-system/version-operator");
    ASSERT_NE(lease, nullptr);
    const std::string holder = runtime::text_at(*lease, {"spec", "holderIdentity"});
    for (SimProcess* process : world.machine(holder.substr(0, 2))->processes()) process->signal(runtime::Signal::kill);
  }
  bool run_until(const std::function<bool()>& condition, Duration at_most) { return world.run_until(world.now() + at_most, condition); }
  bool at_rest_at(const std::string& version) {
    return plane.status("version") == version && !plane.object()["status"].contains("upgrade");
  }
  void expect_clean() {
    for (const std::string& offence : plane.offences) ADD_FAILURE() << offence;
  }

  SmallControlPlane plane;
  World world{[] {
    runtime::sim::WorldOptions options;
    options.seed = 1;
    return options;
  }()};
};

TEST_F(VersionOperatorTest, UpgradesApiServersOneByOneThenTheOthersAndSaysSoLast) {
  EXPECT_TRUE(plane.deeds().empty()) << "to look changes nothing";
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
  world.run_until(world.now() + 30s);
  expect_clean();
  std::vector<std::string> expected;
  for (const char* component : testing::workload_names) expected.insert(expected.end(), 3, std::string(component) + " v1.33.2");
  EXPECT_EQ(plane.pods_made, expected);
  EXPECT_EQ(plane.status("progress"), "15 of 15 done");
  EXPECT_EQ(plane.kubelets_exchanged,
            (std::vector<std::string>{"control-plane-1 v1.33.2", "control-plane-2 v1.33.2", "control-plane-3 v1.33.2"}));
  for (const auto& [name, node] : plane.api.all(client::types::nodes)) {
    EXPECT_FALSE(runtime::bool_at(node, {"spec", "unschedulable"})) << name;
  }
  EXPECT_EQ(plane.told("UpgradeStarted"), 1U);
  EXPECT_EQ(plane.told("ApiServerReplaced"), 3U);
  EXPECT_EQ(plane.told("UpgradeCompleted"), 1U);
  const Json& spec = (*plane.api.get(client::types::daemon_sets, "kube-system/kube-apiserver"))["spec"];
  EXPECT_EQ(spec["updateStrategy"]["type"], "RollingUpdate") << "only borrowed";
  EXPECT_EQ(spec["template"]["spec"]["containers"][0]["command"][1], "--set-by-a-user=true");
}

TEST_F(VersionOperatorTest, LeavesTheNextKubeletAloneWhileANewOneRestartsEtcd) {
  plane.api.all(client::types::nodes).at("control-plane-1")["metadata"]["labels"]["node-role.kubernetes.io/control-plane"] = "";
  const auto set_etcd = [this](const char* ready) {
    Json pod =
        Json::parse(R"({"metadata": {"name": "etcd", "namespace": "kube-system", "labels": {"tier": "control-plane", "component": "etcd"}},
                               "spec": {"nodeName": "control-plane-1", "priorityClassName": "system-node-critical", "containers": [{"name": "etcd", "image": "etcd:v3.5.0"}]}})");
    client::set_condition(pod["status"]["conditions"], "Ready", ready, "", "", {});
    plane.api.put(client::types::pods, std::move(pod));
  };
  plane.broken = {"v3.5.0"};  // only the test makes it Ready
  set_etcd("True");
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return plane.kubelets_exchanged.size() == 1; }, 300s)) << plane.object().dump(1);
  world.run_until(world.now() + 15s);
  set_etcd("False");
  world.run_until(world.now() + 60s);
  EXPECT_EQ(plane.kubelets_exchanged.size(), 1U);
  set_etcd("True");
  EXPECT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
}

TEST_F(VersionOperatorTest, LetsAMinorVersionBehaveAsTheOneBeforeFirst) {
  plane.offer("v1.33.2", 2, true);
  plane.ask({{"desired", "v1.33.2"}, {"provingTime", "10m"}});
  ASSERT_TRUE(run_until([this] { return plane.told("ProvingStarted") == 1; }, 300s)) << plane.object().dump(1);
  world.run_until(world.now() + 9min);
  std::vector<std::string> expected;
  for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler"}) {
    expected.insert(expected.end(), 3, std::string(component) + " v1.33.2 as v1.32");
  }
  EXPECT_EQ(plane.pods_made, expected);
  EXPECT_TRUE(plane.kubelets_exchanged.empty()) << "to them the API is of the version before";
  EXPECT_EQ(plane.status("version"), "v1.32.13");
  EXPECT_EQ(plane.status("progress"), "9 of 24 done, on trial");
  EXPECT_EQ(plane.status("step"), "1 of 2: v1.33.2 behaves as v1.32");
  EXPECT_TRUE(plane.status("wayBack").starts_with("safe until 20")) << plane.status("wayBack");
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
  for (const char* component : testing::workload_names) expected.insert(expected.end(), 3, std::string(component) + " v1.33.2");
  EXPECT_EQ(plane.pods_made, expected);
  EXPECT_EQ(plane.kubelets_exchanged.size(), 3U);
  const Json& spec = (*plane.api.get(client::types::daemon_sets, "kube-system/kube-apiserver"))["spec"];
  EXPECT_EQ(spec["template"]["spec"]["containers"][0]["command"], Json::array({"kube-apiserver", "--set-by-a-user=true"}));
  expect_clean();
}

TEST_F(VersionOperatorTest, TakesBackWhatOnlyBehavedAsBefore) {
  plane.offer("v1.33.2", 2, true);
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return plane.told("ProvingStarted") == 1; }, 300s)) << plane.object().dump(1);
  plane.ask({{"desired", "v1.32.13"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.32.13"); }, 300s)) << plane.object().dump(1);
  EXPECT_TRUE(run_until([this] { return plane.told("RollbackCompleted") == 1; }, 10s));
  EXPECT_EQ(plane.pods_made.size(), 18U);
  expect_clean();
}

TEST_F(VersionOperatorTest, GoesFirstItself) {
  plane.add_operator();
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
  expect_clean();
  ASSERT_EQ(plane.pods_made.size(), 15U);
  EXPECT_EQ(std::vector<std::string>(plane.pods_made.begin(), plane.pods_made.begin() + 4),
            (std::vector<std::string>{"version-operator v1.33.2", "version-operator v1.33.2", "version-operator v1.33.2",
                                      "kube-apiserver v1.33.2"}));
}

TEST_F(VersionOperatorTest, GoesBackToWhatTheClusterWasMadeWith) {
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
  plane.ask({{"desired", "v1.32.13"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.32.13"); }, 300s)) << plane.object().dump(1);
  expect_clean();
  const Json& history = runtime::list_at(plane.object(), {"status", "history"});
  ASSERT_EQ(history.size(), 3U);
  EXPECT_EQ(history[2]["version"], "v1.32.13");
  EXPECT_EQ(plane.status("failure"), "");
}

TEST_F(VersionOperatorTest, RefusesWithoutTouchingAnything) {
  plane.ask({{"desired", "v1.34.1"}});
  ASSERT_TRUE(run_until([this] { return !plane.status("failure").empty(); }, 60s));
  EXPECT_EQ(plane.status("failure"), "from v1.32.13 to v1.34.1 skips v1.33");
  world.run_until(world.now() + 60s);
  EXPECT_TRUE(plane.deeds().empty());
  EXPECT_EQ(plane.told("UpgradeRefused"), 1U);
}

TEST_F(VersionOperatorTest, NamesWhoStillUsesWhatTheReleaseRemoved) {
  const client::ResourceType flows{"flowcontrol.apiserver.k8s.io", "v1", "flowschemas", "FlowSchema", client::Scope::cluster};
  Json mine = Json::object();
  mine["metadata"]["name"] = "mine";
  mine["metadata"]["managedFields"] = Json::array({{{"manager", "old-tool"}, {"apiVersion", "flowcontrol.apiserver.k8s.io/v1beta3"}},
                                                   {{"manager", "new-tool"}, {"apiVersion", "flowcontrol.apiserver.k8s.io/v1"}}});
  plane.api.put(flows, std::move(mine));
  Json& release = plane.api.all(client::types::config_maps).at("kube-system/release-v1.33.2")["data"]["release.json"];
  Json text = runtime::parse_json(release.get<std::string>()).value();
  text["removed_apis"] = Json::array({{{"group", "flowcontrol.apiserver.k8s.io"}, {"version", "v1beta3"}, {"resource", "flowschemas"}}});
  release = text.dump();

  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return !plane.status("failure").empty(); }, 60s));
  EXPECT_EQ(plane.status("failure"),
            "v1.33.2 no longer serves what clients use: old-tool writes flowschemas/mine as flowcontrol.apiserver.k8s.io/v1beta3");
  world.run_until(world.now() + 60s);
  EXPECT_TRUE(plane.deeds().empty());
  plane.ask({{"desired", "v1.33.2"}, {"force", true}});
  EXPECT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s)) << plane.object().dump(1);
}

TEST_F(VersionOperatorTest, TakesABadReleaseBackAndDoesNotTryItAgain) {
  plane.broken = {"v1.32.14"};
  plane.ask({{"desired", "v1.32.14"}});
  ASSERT_TRUE(run_until([this] { return plane.told("RollbackCompleted") == 1; }, 600s)) << plane.object().dump(1);
  world.run_until(world.now() + 300s);
  expect_clean();
  EXPECT_TRUE(at_rest_at("v1.32.13"));
  EXPECT_NE(plane.status("failure").find("CrashLoopBackOff"), std::string::npos) << plane.status("failure");
  EXPECT_EQ(plane.pods_made, (std::vector<std::string>{"kube-apiserver v1.32.14", "kube-apiserver v1.32.13"}));
  plane.ask({{"desired", "v1.33.2"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.33.2"); }, 300s));
  EXPECT_EQ(plane.status("failure"), "") << "a new wish clears the old failure";
}

// Kubelets go to another API server when one fails them: with the last old one they would all be lost, and with them the way back.
TEST_F(VersionOperatorTest, TakesAReleaseBackWhoseFirstApiServerFailsKubelets) {
  plane.breaks_kubelets = {"v1.32.14"};
  plane.ask({{"desired", "v1.32.14"}});
  ASSERT_TRUE(run_until([this] { return plane.told("RollbackCompleted") == 1; }, 600s)) << plane.object().dump(1);
  EXPECT_EQ(plane.pods_made, (std::vector<std::string>{"kube-apiserver v1.32.14", "kube-apiserver v1.32.13"}));
  EXPECT_NE(plane.status("failure").find("answers kubelets of v1.32.13 with errors"), std::string::npos) << plane.status("failure");
  expect_clean();
}

TEST_F(VersionOperatorTest, LeavesAReleaseHalfOfItsTimeAfterNobodyLooked) {
  plane.breaks_kubelets = {"v1.32.14"};
  plane.ask({{"desired", "v1.32.14"}});
  ASSERT_TRUE(run_until([this] { return !plane.pods_made.empty(); }, 60s));
  for (const char* name : {"o1", "o2"}) world.machine(name)->processes().front()->signal(runtime::Signal::kill);
  world.run_until(world.now() + 10min);
  start_operators();
  const auto gives_up = [this] { return plane.told("RollbackStarted") == 1; };
  EXPECT_FALSE(run_until(gives_up, 55s));
  EXPECT_TRUE(run_until(gives_up, 45s));
}

// Goal: whatever the operator was about to do when it died, the next leader goes on from there.
TEST_F(VersionOperatorTest, GoesOnAfterItsDeathAtEveryStep) {
  std::string last;
  plane.ask({{"desired", "v1.32.14"}});
  int deaths = 0;
  while (!at_rest_at("v1.32.14")) {
    ASSERT_TRUE(run_until([&] { return plane.status("progress") != last || at_rest_at("v1.32.14"); }, 300s)) << plane.object().dump(1);
    last = plane.status("progress");
    kill_leader();
    ASSERT_LE(++deaths, 30);
    start_operators();
  }
  expect_clean();
  EXPECT_GE(deaths, 5);
  EXPECT_EQ(plane.pods_made.size(), 12U) << "nothing is exchanged twice";
}

TEST_F(VersionOperatorTest, EmptiesANodeWithinBudgetsHoweverLongThatTakes) {
  Json pod = Json::object();
  pod["metadata"] = {{"name", "web"}, {"namespace", "default"}};
  pod["spec"] = {{"nodeName", "control-plane-2"}, {"terminationGracePeriodSeconds", 0}};
  pod["status"] = {{"phase", "Running"}, {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}};
  plane.api.put(client::types::pods, std::move(pod));
  bool spared = false;
  plane.api.may_evict = [&spared](const std::string&) { return spared; };
  plane.ask({{"desired", "v1.32.14"}});
  world.run_until(world.now() + 600s);
  EXPECT_EQ(plane.kubelets_exchanged, std::vector<std::string>{"control-plane-1 v1.32.14"});
  EXPECT_NE(plane.object().dump().find("waits for default/web to leave"), std::string::npos) << plane.object().dump(1);
  spared = true;
  EXPECT_TRUE(run_until([this] { return at_rest_at("v1.32.14"); }, 120s)) << plane.object().dump(1);
  expect_clean();
}

TEST_F(VersionOperatorTest, LeavesANodeAloneWhoseMachineIsGoneUntilThereIsAnother) {
  plane.machines_gone = {"control-plane-2"};
  plane.ask({{"desired", "v1.32.14"}});
  ASSERT_TRUE(run_until([this] { return at_rest_at("v1.32.14"); }, 300s)) << plane.object().dump(1);
  EXPECT_EQ(plane.kubelets_exchanged, (std::vector<std::string>{"control-plane-1 v1.32.14", "control-plane-3 v1.32.14"}));
  EXPECT_EQ(plane.asked_in_vain, 1U);
  plane.machines_gone.clear();
  plane.api.all(client::types::nodes).at("control-plane-2")["status"]["nodeInfo"]["bootID"] = "another";
  plane.api.touch(client::types::nodes, "control-plane-2");
  EXPECT_TRUE(run_until([this] { return plane.kubelets_exchanged.size() == 3 && at_rest_at("v1.32.14"); }, 300s)) << plane.object().dump(1);
  expect_clean();
}

TEST_F(VersionOperatorTest, WaitsForANodeWithoutPowerAndExchangesTheOthersMeanwhile) {
  plane.ask({{"desired", "v1.32.14"}});
  ASSERT_TRUE(run_until([this] { return !plane.kubelets_exchanged.empty(); }, 300s));
  plane.machines_off = {"control-plane-1"};  // while its kubelet starts
  world.run_until(world.now() + 5min);
  EXPECT_EQ(plane.kubelets_exchanged.size(), 3U);
  EXPECT_EQ(plane.told("UpgradeFailed"), 0U);
  EXPECT_NE(plane.object().dump().find("waits for control-plane-1, whose machine is off"), std::string::npos) << plane.object().dump(1);
  plane.machines_off.clear();
  EXPECT_TRUE(run_until([this] { return at_rest_at("v1.32.14"); }, 120s)) << plane.object().dump(1);
  expect_clean();
}

// The judge of these tests can find a fault.
TEST_F(VersionOperatorTest, ItsWorldNoticesTwoApiServersDownAtOnce) {
  std::vector<std::string> servers;
  for (const auto& [key, pod] : plane.api.all(client::types::pods)) {
    if (key.find("kube-apiserver") != std::string::npos) servers.push_back(key);
  }
  for (std::size_t i = 0; i < 2; ++i) plane.api.erase(client::types::pods, servers.at(i));
  world.run_until(world.now() + 2s);
  EXPECT_FALSE(plane.offences.empty());
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
