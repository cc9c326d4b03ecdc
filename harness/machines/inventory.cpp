#include "harness/machines/inventory.hpp"

#include <algorithm>
#include <array>
#include <set>

#include "harness/client/machines/json_reader.hpp"
#include "harness/client/url.hpp"
#include "harness/machines/inventory_format.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::machines {

using client::machines::JsonReader;
using runtime::Result;

namespace {

/// Whether the text is safe as one command argument: not an option, and not several words.
bool is_one_word(const std::string& text) {
  return !text.empty() && text.front() != '-' &&
         std::all_of(text.begin(), text.end(), [](char c) { return static_cast<unsigned char>(c) > ' ' && c != '\x7f'; });
}

std::string word(JsonReader& reader, const std::string& key, std::string otherwise = "") {
  if (!otherwise.empty() && reader.value(key).is_null()) return otherwise;
  std::string text = reader.text(key, true);
  if (!text.empty() && !is_one_word(text)) reader.refuse(reader.path_of(key), "one word that does not begin with \"-\"");
  return text;
}

std::string one_of(JsonReader& reader, const std::string& key, const std::string& text, std::initializer_list<std::string_view> known) {
  if (std::find(known.begin(), known.end(), text) != known.end()) return text;
  std::string all;
  for (const std::string_view one : known) all += (all.empty() ? "" : ", ") + std::string(one);
  reader.refuse(reader.path_of(key), "one of " + all);
  return text;
}

SshAccess read_ssh(JsonReader& outer, const std::string& path) {
  JsonReader reader(outer.value("ssh"), path + ".ssh");
  SshAccess ssh;
  ssh.host = word(reader, "host");
  ssh.port = static_cast<std::uint16_t>(reader.integer("port", ssh.port, 1, 65535));
  if (!reader.value("user").is_null()) ssh.user = word(reader, "user");
  ssh.identity_file = reader.text("identity_file");
  ssh.known_hosts_file = reader.text("known_hosts_file");
  reader.finish_within(outer);
  return ssh;
}

ContainerAccess read_container(JsonReader& outer, const std::string& path) {
  JsonReader reader(outer.value("container"), path + ".container");
  ContainerAccess container;
  container.engine = one_of(reader, "engine", word(reader, "engine", container.engine), {"docker", "podman", "nerdctl"});
  container.container = word(reader, "name");
  reader.finish_within(outer);
  return container;
}

/// Accepts true/false, yes/no and on/off, as YAML versions do. The file's parser leaves such words as text.
bool yes_or_no(JsonReader& reader, const std::string& key) {
  const Json& value = reader.value(key);
  if (value.is_null() || value.is_boolean()) return value.is_boolean() && value.get<bool>();
  std::string text = reader.text(key);
  std::transform(text.begin(), text.end(), text.begin(), [](unsigned char c) { return static_cast<char>(std::tolower(c)); });
  if (text != "true" && text != "yes" && text != "on" && text != "false" && text != "no" && text != "off") {
    reader.refuse(reader.path_of(key), "true or false");
  }
  return text == "true" || text == "yes" || text == "on";
}

client::RedfishAccess read_redfish(JsonReader& outer, const std::string& path) {
  JsonReader reader(outer.value("redfish"), path + ".redfish");
  client::RedfishAccess redfish;
  redfish.url = reader.text("url", true);
  if (const auto url = client::parse_url(redfish.url); !url && !redfish.url.empty()) {
    reader.refuse(reader.path_of("url"), "a URL such as https://cp-1-bmc");
  }
  redfish.user = reader.text("user", true);
  redfish.password_file = reader.text("password_file", true);
  redfish.system = reader.text("system");
  if (!redfish.system.empty() && redfish.system.front() != '/') {
    reader.refuse(reader.path_of("system"), "a path such as /redfish/v1/Systems/1");
  }
  redfish.ca_file = reader.text("ca_file");
  redfish.insecure = yes_or_no(reader, "insecure");
  reader.finish_within(outer);
  return redfish;
}

IpmiAccess read_ipmi(JsonReader& outer, const std::string& path) {
  JsonReader reader(outer.value("ipmi"), path + ".ipmi");
  IpmiAccess ipmi;
  ipmi.host = word(reader, "host");
  ipmi.port = static_cast<std::uint16_t>(reader.integer("port", ipmi.port, 1, 65535));
  ipmi.user = word(reader, "user");
  ipmi.password_file = reader.text("password_file", true);
  ipmi.interface = one_of(reader, "interface", word(reader, "interface", ipmi.interface), {"lanplus", "lan"});
  reader.finish_within(outer);
  return ipmi;
}

void check_no_access(JsonReader& node, bool is_supervised) {
  if (is_supervised) node.refuse(node.path_of("access"), "nothing: `supervised` says how the nodes are reached");
  if (node.text("access") != "none") node.refuse(node.path_of("access"), "none, for a node that has neither ssh nor container");
  for (const char* key : {"ssh", "container", "redfish", "ipmi", "power_off", "power_on"}) {
    if (!node.value(key).is_null()) node.refuse(node.path_of(key), "nothing, since the node has `access: none`");
  }
}

InventoryNode read_node(JsonReader& outer, const Json& json, const std::string& path, bool is_supervised) {
  JsonReader reader(json, path);
  InventoryNode node;
  node.name = word(reader, "name");
  node.address = reader.text("address", true);
  if (!runtime::is_ipv4(node.address)) reader.refuse(reader.path_of("address"), "the node's InternalIP, an IPv4 address");
  node.roles = reader.text_list("roles", true);
  for (std::size_t i = 0; i < node.roles.size(); ++i) {
    one_of(reader, "roles[" + std::to_string(i) + "]", node.roles[i], {"control_plane", "etcd", "worker"});
  }
  node.is_node = reader.value("is_node").is_null() || yes_or_no(reader, "is_node");
  if (!node.is_node && std::ranges::count(node.roles, "worker") > 0) reader.refuse(reader.path_of("is_node"), "true for a worker");
  const bool by_ssh = !reader.value("ssh").is_null();
  const bool by_container = !reader.value("container").is_null();
  if (is_supervised && (by_ssh || by_container)) {
    reader.refuse(reader.path_of(by_ssh ? "ssh" : "container"), "nothing: `supervised` says how the nodes are reached");
  }
  node.has_access = reader.value("access").is_null();
  if (!node.has_access) {
    check_no_access(reader, is_supervised);
  } else if (!is_supervised && by_ssh == by_container) {
    reader.refuse(reader.path_of("ssh"), "either ssh or container, which say how the node is reached, or `access: none`");
  }
  if (by_ssh) node.access = read_ssh(reader, path);
  else if (by_container) node.access = read_container(reader, path);
  node.power_off = reader.text_list("power_off");
  node.power_on = reader.text_list("power_on");
  if (node.power_off.empty() != node.power_on.empty()) {
    reader.refuse(reader.path_of(node.power_off.empty() ? "power_off" : "power_on"), "a command, since there is one for the way back");
  }
  if (!reader.value("boot_timeout").is_null()) node.boot_timeout = reader.duration("boot_timeout");
  if (node.boot_timeout <= runtime::Duration{} || node.boot_timeout > boot_timeout_max) {
    reader.refuse(reader.path_of("boot_timeout"), "a time above 0 and up to 30m");
  }
  const bool by_redfish = !reader.value("redfish").is_null();
  const bool by_ipmi = !reader.value("ipmi").is_null();
  if (by_redfish + by_ipmi + !node.power_on.empty() > 1) {
    reader.refuse(reader.path_of(by_redfish ? "redfish" : "ipmi"),
                  "one way to switch its power, of redfish, ipmi, and power_off with power_on");
  }
  if (by_redfish) node.controller = read_redfish(reader, path);
  else if (by_ipmi) node.controller = read_ipmi(reader, path);
  reader.finish_within(outer);
  return node;
}

EtcdAccess read_etcd(JsonReader& outer) {
  JsonReader reader(outer.value("etcd"), "etcd");
  EtcdAccess etcd;
  etcd.ca_file = reader.text("ca_file", true);
  etcd.certificate_file = reader.text("certificate_file", true);
  etcd.key_file = reader.text("key_file", true);
  reader.finish_within(outer);
  return etcd;
}

client::AlertSource read_alerts(JsonReader& outer) {
  JsonReader reader(outer.value("alerts"), "stop_when.alerts");
  client::AlertSource source;
  source.url = reader.text("prometheus", true);
  if (const auto url = client::parse_url(source.url); !url) {
    reader.refuse(reader.path_of("prometheus"), "a URL such as http://prometheus.lab:9090");
  }
  source.alerts = reader.text_list("names");
  if (const std::string severity = reader.text("severity"); !severity.empty()) source.severity = severity;
  if (!source.alerts.empty() && !reader.value("severity").is_null()) reader.refuse(reader.path_of("severity"), "either names or severity");
  source.token_file = reader.text("token_file");
  source.ca_file = reader.text("ca_file");
  reader.finish_within(outer);
  return source;
}

client::StopConditions read_stop_conditions(JsonReader& outer) {
  JsonReader reader(outer.value("stop_when"), "stop_when");
  client::StopConditions conditions;
  const auto count = [&reader](const char* key) -> std::optional<std::size_t> {
    if (reader.value(key).is_null()) return std::nullopt;
    return static_cast<std::size_t>(reader.integer(key, 1, 1, nodes_read_max * 100));
  };
  if (!reader.value("api_down").is_null()) {
    conditions.api_down = reader.duration("api_down");
    if (*conditions.api_down <= runtime::Duration{}) reader.refuse(reader.path_of("api_down"), "a time such as 2m");
  }
  conditions.nodes_ready_below = count("nodes_ready_below");
  conditions.etcd_healthy_below = count("etcd_healthy_below");
  conditions.pods_ready_below = count("pods_ready_below");
  if (!reader.value("alerts").is_null()) conditions.alerts = read_alerts(reader);
  reader.finish_within(outer);
  return conditions;
}

MachineCommands read_machine_commands(JsonReader& outer) {
  JsonReader reader(outer.value("machines"), "machines");
  MachineCommands commands{
      .create = reader.text_list("create", true), .join = reader.text_list("join"), .remove = reader.text_list("delete", true)};
  reader.finish_within(outer);
  return commands;
}

}  // namespace

Result<InventoryNode> inventory_node_from_json(const Json& json) {
  const Json nothing = Json::object();
  JsonReader reader(nothing, "");
  InventoryNode node = read_node(reader, json, "node", false);
  if (!node.has_access) reader.refuse("node.access", "ssh or container for a new machine");
  TRY(reader.finish());
  return node;
}

Result<Inventory> inventory_from_json(const Json& json) {
  JsonReader reader(json, "");
  Inventory inventory;
  inventory.cluster = word(reader, "cluster");
  inventory.uid = word(reader, "uid");
  inventory.kubeconfig = reader.text("kubeconfig", true);
  inventory.context = reader.text("context", true);
  inventory.workload_image = reader.value("workload_image").is_null() ? "" : word(reader, "workload_image");
  inventory.nodes_max = static_cast<std::size_t>(reader.integer("nodes_max", 1, 1, nodes_read_max));
  inventory.supervised = reader.text("supervised");
  if (!reader.value("controller_image").is_null()) inventory.controller_image = word(reader, "controller_image");
  if (!reader.value("machines").is_null()) {
    inventory.machines = read_machine_commands(reader);
    if (!inventory.supervised.empty()) reader.refuse("machines", "nothing: a `supervised` cluster has a machine provider of its own");
    if (inventory.controller_image.empty()) inventory.controller_image = inventory.workload_image;
    if (inventory.controller_image.empty()) {
      reader.refuse("machines", "`controller_image` as well: skidpad's image, for the controllers that replace machines");
    }
  }
  inventory.replaces_nodes = yes_or_no(reader, "replaces_nodes");
  inventory.distribution = read_distribution(reader);
  if (!reader.value("etcd").is_null()) inventory.etcd = read_etcd(reader);
  inventory.etcd_restore = reader.text("etcd_restore");
  inventory.upgrade = reader.text_list("upgrade");
  inventory.rollback = reader.text_list("rollback");
  if (!reader.value("stop_when").is_null()) inventory.stop_when = read_stop_conditions(reader);
  const Json& nodes = reader.list("nodes");
  if (nodes.empty() || nodes.size() > nodes_read_max) reader.refuse("nodes", "a list of 1 to " + std::to_string(nodes_read_max) + " nodes");
  std::set<std::string> names, addresses;
  for (std::size_t i = 0; i < std::min(nodes.size(), nodes_read_max); ++i) {
    const std::string path = "nodes[" + std::to_string(i) + "]";
    InventoryNode node = read_node(reader, nodes[i], path, !inventory.supervised.empty());
    if (!names.insert(node.name).second) reader.refuse(path + ".name", "each node once");
    if (!addresses.insert(node.address).second) reader.refuse(path + ".address", "each address once");
    inventory.nodes.push_back(std::move(node));
  }
  if (const auto finished = reader.finish(); !finished) return finished.error();
  return inventory;
}

}  // namespace skidpad::machines
