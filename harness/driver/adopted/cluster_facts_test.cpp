#include "harness/driver/adopted/cluster_facts.hpp"

#include <gtest/gtest.h>

#include "harness/driver/adopted/discovery.hpp"
#include "harness/driver/adopted/known_user.hpp"
#include "harness/driver/adopted/refusals.hpp"
#include "harness/runtime/sim/world.hpp"

namespace skidpad::driver::adopted {
namespace {

using namespace std::chrono_literals;

/// As kubeadm leaves it: a control-plane node with a taint, two workers, one of them kind's.
Json lab_nodes() {
  return runtime::parse_json(R"({"items": [
    {"metadata": {"name": "w-2"}, "spec": {"providerID": "kind://podman/lab/lab-w-2"}, "status": {"addresses": [{"type": "InternalIP", "address": "fd00::3"}, {"type": "InternalIP", "address": "10.0.0.3"}]}},
    {"metadata": {"name": "w-1"}, "spec": {}, "status": {"addresses": [{"type": "InternalIP", "address": "10.0.0.2"}], "conditions": [{"type": "Ready", "status": "True"}]}},
    {"metadata": {"name": "cp", "labels": {"node-role.kubernetes.io/control-plane": ""}}, "spec": {"taints": [{"key": "node-role.kubernetes.io/control-plane", "effect": "NoSchedule"}]},
     "status": {"addresses": [{"type": "Hostname", "address": "cp"}, {"type": "InternalIP", "address": "10.0.0.1"}]}}]})")
      .value();
}

Json lab_pods() {
  return runtime::parse_json(R"({"items": [
    {"metadata": {"name": "etcd-cp", "labels": {"component": "etcd"}}, "spec": {"nodeName": "cp", "containers": [{"command": ["etcd", "--heartbeat-interval=250", "--election-timeout", "2500"]}]}},
    {"metadata": {"name": "kube-controller-manager-cp", "labels": {"component": "kube-controller-manager"}},
     "spec": {"nodeName": "cp", "containers": [{"command": ["kube-controller-manager"], "args": ["--node-monitor-grace-period=16s", "--node-monitor-period=2s", "--leader-elect-lease-duration=nonsense"]}]}}]})")
      .value();
}

TEST(ClusterFacts, TellsRolesByLabelsTaintsAndStaticPods) {
  const std::vector<NodeFacts> nodes = nodes_of(lab_nodes(), lab_pods());
  ASSERT_EQ(nodes.size(), 3u);
  EXPECT_EQ(nodes[0].name, "cp");
  EXPECT_TRUE(nodes[0].control_plane && nodes[0].etcd && !nodes[0].worker);
  EXPECT_EQ(nodes[1].name, "w-1");
  EXPECT_TRUE(!nodes[1].control_plane && !nodes[1].etcd && nodes[1].worker && nodes[1].ready);
  EXPECT_EQ(nodes[2].address, "10.0.0.3");
}

TEST(ClusterFacts, ReadsTimersFromFlagsAndKubelets) {
  history::Timers timers = timers_of(lab_pods(), runtime::parse_version("v1.31.2").value());
  EXPECT_EQ(timers.node_monitor_grace_period, 16s);
  EXPECT_EQ(timers.node_monitor_period, 2s);
  EXPECT_EQ(timers.leader_lease_duration, history::kubernetes().leader_lease_duration);
  EXPECT_EQ(timers.etcd_heartbeat_interval, 250ms);
  EXPECT_EQ(timers.etcd_election_timeout, 2500ms);
  EXPECT_EQ(timers_of(Json::object(), runtime::parse_version("v1.31.2").value()).node_monitor_grace_period, 40s);
  EXPECT_EQ(timers_of(Json::object(), runtime::parse_version("v1.32.0").value()).node_monitor_grace_period, 50s);
  apply_kubelet(runtime::parse_json(R"({"kubeletconfig": {"nodeStatusUpdateFrequency": "3s", "nodeLeaseDurationSeconds": 20}})").value(),
                timers);
  EXPECT_EQ(timers.node_status_update_frequency, 3s);
  EXPECT_EQ(timers.node_lease_renew_interval, 5s);
}

TEST(ClusterFacts, ReadsThePollIntervalFromTheHealerOrElseFromTheVersionOperator) {
  const auto pod = [](const std::string& app, const std::string& interval) {
    const Json container = {{"command", Json::array({app, "--poll-interval=" + interval})}};
    return Json{{"metadata", {{"labels", {{"app", app}}}}}, {"spec", {{"containers", Json::array({container})}}}};
  };
  const auto interval_of = [](const Json& pods) {
    return timers_of({{"items", pods}}, runtime::parse_version("v1.32.0").value()).healer_poll_interval;
  };
  EXPECT_EQ(interval_of(Json::array({pod("version-operator", "500ms")})), 500ms);
  EXPECT_EQ(interval_of(Json::array({pod("node-healer", "2s"), pod("version-operator", "5s")})), 2s);
  EXPECT_EQ(interval_of(Json::array({pod("other", "1s")})), 10s);
}

/// Two servers of k3s, one without etcd, and an agent; the first has a certain flag of etcd.
TEST(ClusterFacts, TakesTheFlagsOfK3sForThoseOfStaticPods) {
  const Json nodes = runtime::parse_json(R"({"items": [
    {"metadata": {"name": "s-1", "labels": {"node-role.kubernetes.io/control-plane": "true", "node-role.kubernetes.io/etcd": "true"},
      "annotations": {"k3s.io/node-args": "[\"server\",\"--cluster-init\",\"--kube-controller-manager-arg\",\"node-monitor-grace-period=16s\",\"--etcd-arg\",\"heartbeat-interval=250\",\"--token\",\"********\"]"}}},
    {"metadata": {"name": "s-2", "labels": {"node-role.kubernetes.io/control-plane": "true"}, "annotations": {"k3s.io/node-args": "[\"server\",\"--disable-etcd\"]"}}},
    {"metadata": {"name": "a-1", "annotations": {"k3s.io/node-args": "[\"agent\"]"}}}]})")
                         .value();
  Json pods = Json::object();
  pods["items"] = pods_of_k3s(nodes);
  const history::Timers timers = timers_of(pods, runtime::parse_version("v1.33.6+k3s1").value());
  EXPECT_EQ(timers.node_monitor_grace_period, 16s);
  EXPECT_EQ(timers.etcd_heartbeat_interval, 250ms);
  EXPECT_EQ(timers.etcd_election_timeout, 5s) << "k3s has its own";
  const std::vector<NodeFacts> roles = nodes_of(nodes, pods);
  ASSERT_EQ(roles.size(), 3u);
  EXPECT_TRUE(roles[0].control_plane && roles[0].etcd);
  EXPECT_TRUE(roles[1].control_plane && !roles[1].etcd);
  EXPECT_TRUE(roles[2].worker && !roles[2].control_plane);
}

TEST(ClusterFacts, KnowsWhereADistributionKeepsTheCertificatesOfEtcd) {
  EXPECT_EQ(etcd_files_of("v1.33.6+k3s1").authority, "/var/lib/rancher/k3s/server/tls/etcd/server-ca.crt");
  EXPECT_EQ(etcd_files_of("v1.33.6+rke2r1").key, "/var/lib/rancher/rke2/server/tls/etcd/client.key");
  EXPECT_EQ(etcd_files_of("v1.33.6").authority, "/etc/kubernetes/pki/etcd/ca.crt");
}

TEST(ClusterFacts, ReadsHowSoonAKubeletIsStartedAgain) {
  EXPECT_EQ(restart_delay_of("[Service]\nRestart=always\nRestartSec=10\n"), 10s);
  EXPECT_EQ(restart_delay_of("[Service]\nRestartSec=1500ms"), 1500ms);
  EXPECT_EQ(restart_delay_of("[Service]\nRestart=always\n"), std::nullopt);
  EXPECT_EQ(restart_delay_of("[Service]\nRestartSec=infinity\n"), std::nullopt);
}

/// Refuses its user so many times, then answers how often it was asked.
Task<Result<int>> ask_new_server(int& asked, int refusals) {
  if (++asked <= refusals) co_return runtime::Error(runtime::ErrorCode::forbidden, "User \"admin\" cannot get path \"/version\"");
  co_return asked;
}

TEST(KnownUser, AsksAnApiServerAgainThatHasJustStarted) {
  for (const int refusals : {0, 3, 1000}) {
    runtime::sim::World world(runtime::sim::WorldOptions{});
    int asked = 0;
    const auto answer =
        world.run<Result<int>>(once_known(world, [&asked, refusals] { return ask_new_server(asked, refusals); }), world.now() + 1min);
    ASSERT_TRUE(answer);
    EXPECT_EQ(answer->has_value(), refusals < 1000);
    EXPECT_EQ(asked, std::min(refusals, refusals_max) + 1);
  }
}

struct Lab {
  machines::Inventory inventory;
  ClusterFacts facts;
  Lab() {
    facts.uid = inventory.uid = "u-1";
    facts.nodes = nodes_of(lab_nodes(), lab_pods());
    inventory.cluster = "lab";
    inventory.context = "admin@lab";
    machines::SshAccess ssh;
    ssh.user = "me";
    inventory.nodes = inventory_nodes(facts.nodes, ssh);
  }
};

TEST(Discovery, ProposesContainersForKindAndSshForTheRest) {
  const Lab lab;
  const auto& ssh = std::get<machines::SshAccess>(lab.inventory.nodes[1].access);
  EXPECT_EQ(ssh.host, "10.0.0.2");
  EXPECT_EQ(ssh.user, "me");
  const auto& container = std::get<machines::ContainerAccess>(lab.inventory.nodes[2].access);
  EXPECT_EQ(container.engine, "podman");
  EXPECT_EQ(container.container, "lab-w-2");
}

TEST(Refusals, AgreeWithWhatWasDiscovered) {
  const Lab lab;
  EXPECT_EQ(refuse_by_facts(lab.inventory, lab.facts), "");
  EXPECT_EQ(refuse_by_name(lab.inventory, {"other", "lab"}), "");
}

TEST(Refusals, KeepHandsOffWhatIsNotNamed) {
  Lab lab;
  EXPECT_NE(refuse_by_name(lab.inventory, {}), "");
  EXPECT_NE(refuse_by_name(lab.inventory, {"lab2", "admin@lab"}), "");
  for (const char* context : {"eks-prod-1", "Production", "live", "team_PRD"}) {
    lab.inventory.context = context;
    EXPECT_NE(refuse_by_name(lab.inventory, {"lab"}), "") << context;
    EXPECT_EQ(refuse_by_name(lab.inventory, {"lab", context}), "") << context;
  }
  for (const char* context : {"product-tests", "reproduction", "delivery"}) {
    lab.inventory.context = context;
    EXPECT_EQ(refuse_by_name(lab.inventory, {"lab"}), "") << context;
  }
}

TEST(Refusals, SeeEachDisagreement) {
  const std::pair<const char*, void (*)(Lab&)> cases[] = {
      {"another cluster", [](Lab& lab) { lab.facts.uid = "u-2"; }},
      {"not in the cluster", [](Lab& lab) { lab.facts.nodes.pop_back(); }},
      {"not in the inventory", [](Lab& lab) { lab.inventory.nodes.pop_back(); }},
      {"has the address", [](Lab& lab) { lab.facts.nodes[1].address = "10.0.0.9"; }},
      {"is worker there", [](Lab& lab) { lab.facts.nodes[1].control_plane = true; }},
  };
  for (const auto& [expected, change] : cases) {
    Lab lab;
    change(lab);
    EXPECT_NE(refuse_by_facts(lab.inventory, lab.facts).find(expected), std::string::npos)
        << expected << ": " << refuse_by_facts(lab.inventory, lab.facts);
  }
}

}  // namespace
}  // namespace skidpad::driver::adopted
