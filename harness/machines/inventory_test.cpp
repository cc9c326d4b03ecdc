#include "harness/machines/inventory.hpp"

#include <gtest/gtest.h>

namespace skidpad::machines {
namespace {

Json good() {
  return runtime::parse_json(R"({"cluster": "lab", "uid": "u-1", "kubeconfig": "/k", "context": "admin@lab", "nodes": [
    {"name": "a", "address": "10.0.0.1", "roles": ["control_plane", "etcd"], "ssh": {"host": "a.lab"}},
    {"name": "b", "address": "10.0.0.2", "roles": ["worker"], "container": {"engine": "podman", "name": "lab-b"}, "power_off": ["off", "b c"], "power_on": ["on"]}]})")
      .value();
}

TEST(Inventory, ReadsHowEachNodeIsReached) {
  const auto read = inventory_from_json(good());
  ASSERT_TRUE(read.has_value()) << read.error().message;
  const Inventory& inventory = read.value();
  EXPECT_EQ(inventory.nodes_max, 1u);
  EXPECT_TRUE(inventory.upgrade.empty());
  ASSERT_EQ(inventory.nodes.size(), 2u);
  const auto& ssh = std::get<SshAccess>(inventory.nodes[0].access);
  EXPECT_EQ(ssh.host, "a.lab");
  EXPECT_EQ(ssh.user, "");
  EXPECT_EQ(ssh.port, 0);
  EXPECT_EQ(std::get<ContainerAccess>(inventory.nodes[1].access).container, "lab-b");
  EXPECT_EQ(inventory.nodes[1].power_off, (std::vector<std::string>{"off", "b c"}));
}

TEST(Inventory, ReadsADistributionsPathsAndHostsThatAreNoNodes) {
  Json json = good();
  json["distribution"] = {{"etcd_data", "/var/lib/k0s/etcd/"}, {"kubelet_unit", "k0sworker.service"}, {"api_port", 7443}};
  json["nodes"][0]["is_node"] = false;
  const Inventory inventory = inventory_from_json(json).value();
  EXPECT_EQ(inventory.distribution.etcd_data, "/var/lib/k0s/etcd");
  EXPECT_EQ(inventory.distribution.kubelet_unit, "k0sworker");
  EXPECT_EQ(inventory.distribution.kubelet_data, "/var/lib/kubelet");
  EXPECT_FALSE(inventory.nodes[0].is_node);
  for (const char* path : {"etcd", "/", "/var/lib/a b", "/var/$(reboot)", "/var/*"}) {
    json["distribution"]["etcd_data"] = path;
    EXPECT_TRUE(inventory_from_json(json).error().message.starts_with("distribution.etcd_data: ")) << path;
  }
  json = good();
  json["nodes"][1]["is_node"] = false;
  EXPECT_TRUE(inventory_from_json(json).error().message.starts_with("nodes[1].is_node: "));
}

TEST(Inventory, ReadsPowerAndStopConditions) {
  const auto read = inventory_from_json(good().patch(runtime::parse_json(R"([
      {"op": "add", "path": "/nodes/0/redfish", "value": {"url": "https://bmc", "user": "admin", "password_file": "/p", "insecure": "True"}},
      {"op": "add", "path": "/stop_when", "value": {"api_down": "2m", "nodes_ready_below": 2, "alerts": {"prometheus": "http://p:9090", "names": ["etcdNoLeader"]}}}])")
                                                         .value()));
  ASSERT_TRUE(read.has_value()) << read.error().message;
  EXPECT_TRUE(std::get<client::RedfishAccess>(read.value().nodes[0].controller).insecure);
  const client::StopConditions& stop = read.value().stop_when;
  EXPECT_EQ(stop.api_down, std::chrono::minutes(2));
  EXPECT_EQ(stop.nodes_ready_below, 2u);
  EXPECT_EQ(stop.alerts.value().alerts, std::vector<std::string>{"etcdNoLeader"});
  EXPECT_FALSE(inventory_from_json(good()).value().stop_when.any());
}

TEST(Inventory, TakesMachineCommandsOnlyInPairsAndWithAnImage) {
  Json json = good();
  json["machines"]["create"] = Json::array({"./machine", "new"});
  EXPECT_TRUE(inventory_from_json(json).error().message.starts_with("machines.delete: "));
  json["machines"]["delete"] = Json::array({"./machine", "delete"});
  EXPECT_NE(inventory_from_json(json).error().message.find("controller_image"), std::string::npos);
  json["workload_image"] = "skidpad:1";
  EXPECT_EQ(inventory_from_json(json).value().controller_image, "skidpad:1");
  EXPECT_EQ(inventory_from_json(json).value().machines.remove.back(), "delete");
  json.erase("machines");
  EXPECT_EQ(inventory_from_json(json).value().controller_image, "");
}

struct Mistake {
  const char* name;
  const char* patch;
  const char* error;  ///< how it begins
};

TEST(Inventory, NamesTheFieldThatIsWrong) {
  const Mistake mistakes[] = {
      {"unknown field", R"([{"op": "add", "path": "/colour", "value": "red"}])", "colour: expected one of the fields"},
      {"no cluster", R"([{"op": "remove", "path": "/cluster"}])", "cluster: expected"},
      {"no context", R"([{"op": "remove", "path": "/context"}])", "context: expected"},
      {"a field that is missing by a typing mistake", R"([{"op": "move", "from": "/nodes", "path": "/node"}])",
       "node: expected one of the fields"},
      {"no nodes", R"([{"op": "replace", "path": "/nodes", "value": []}])", "nodes: expected"},
      {"a host that ssh would take for an option", R"([{"op": "replace", "path": "/nodes/0/ssh/host", "value": "-oProxyCommand=x"}])",
       "nodes[0].ssh.host: expected one word"},
      {"a user of two words", R"([{"op": "add", "path": "/nodes/0/ssh/user", "value": "a b"}])", "nodes[0].ssh.user: expected one word"},
      {"a port beyond all", R"([{"op": "add", "path": "/nodes/0/ssh/port", "value": 70000}])",
       "nodes[0].ssh.port: expected a whole number"},
      {"an engine that nobody knows", R"([{"op": "replace", "path": "/nodes/1/container/engine", "value": "lxc"}])",
       "nodes[1].container.engine: expected one of docker"},
      {"a boot without end", R"([{"op": "add", "path": "/nodes/0/boot_timeout", "value": "31m"}])",
       "nodes[0].boot_timeout: expected a time above 0"},
      {"ssh without access", R"([{"op": "add", "path": "/nodes/0/access", "value": "none"}])", "nodes[0].ssh: expected nothing"},
      {"an unknown access", R"([{"op": "add", "path": "/nodes/0/access", "value": "api"}])", "nodes[0].access: expected none"},
      {"no access", R"([{"op": "remove", "path": "/nodes/0/ssh"}])", "nodes[0].ssh: expected either ssh or container"},
      {"a role of its own", R"([{"op": "replace", "path": "/nodes/0/roles/1", "value": "boss"}])",
       "nodes[0].roles[1]: expected one of control_plane"},
      {"a name for an address", R"([{"op": "replace", "path": "/nodes/0/address", "value": "a.lab"}])", "nodes[0].address: expected"},
      {"a node twice", R"([{"op": "replace", "path": "/nodes/1/name", "value": "a"}])", "nodes[1].name: expected each node once"},
      {"no way back to power", R"([{"op": "remove", "path": "/nodes/1/power_on"}])", "nodes[1].power_on: expected a command"},
      {"a controller without a password",
       R"([{"op": "add", "path": "/nodes/0/redfish", "value": {"url": "https://bmc", "user": "admin"}}])",
       "nodes[0].redfish.password_file: expected a text"},
      {"a controller that is no URL",
       R"([{"op": "add", "path": "/nodes/0/redfish", "value": {"url": "bmc", "user": "admin", "password_file": "/p"}}])",
       "nodes[0].redfish.url: expected a URL"},
      {"a host that ipmitool would take for an option",
       R"([{"op": "add", "path": "/nodes/0/ipmi", "value": {"host": "-f", "user": "admin", "password_file": "/p"}}])",
       "nodes[0].ipmi.host: expected one word"},
      {"two ways to switch power",
       R"([{"op": "add", "path": "/nodes/1/ipmi", "value": {"host": "bmc", "user": "admin", "password_file": "/p"}}])",
       "nodes[1].ipmi: expected one way"},
      {"a stop condition that always holds", R"([{"op": "add", "path": "/stop_when", "value": {"api_down": "0s"}}])",
       "stop_when.api_down: expected a time such as 2m"},
      {"a stop condition that nobody knows", R"([{"op": "add", "path": "/stop_when", "value": {"disk_full": "1"}}])",
       "stop_when.disk_full: expected one of the fields"},
      {"alerts of nowhere", R"([{"op": "add", "path": "/stop_when", "value": {"alerts": {"names": ["A"]}}}])",
       "stop_when.alerts.prometheus: expected a text"},
      {"half of etcd's certificates", R"([{"op": "add", "path": "/etcd", "value": {"ca_file": "/ca"}}])",
       "etcd.certificate_file: expected"},
  };
  for (const Mistake& mistake : mistakes) {
    const auto read = inventory_from_json(good().patch(runtime::parse_json(mistake.patch).value()));
    ASSERT_FALSE(read.has_value()) << mistake.name;
    EXPECT_TRUE(read.error().message.starts_with(mistake.error)) << mistake.name << ": " << read.error().message;
  }
}

}  // namespace
}  // namespace skidpad::machines
