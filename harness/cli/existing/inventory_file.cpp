#include "harness/cli/existing/inventory_file.hpp"

#include <cstdlib>
#include <filesystem>

#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/json_text.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using driver::adopted::NodeFacts;
using machines::Inventory;
using machines::InventoryNode;
using scenario::PlainType;
using scenario::Refusal;
using scenario::Stage;
using scenario::Value;

Json to_json(const Value& value) {
  switch (value.kind) {
    case Value::Kind::null: return nullptr;
    case Value::Kind::map: {
      Json object = Json::object();
      for (const scenario::Entry& entry : value.entries) object[entry.key] = to_json(entry.value);
      return object;
    }
    case Value::Kind::list: {
      Json list = Json::array();
      for (const scenario::Entry& entry : value.entries) list.push_back(to_json(entry.value));
      return list;
    }
    case Value::Kind::scalar: break;
  }
  // A port is the only number here, and a name may look like one.
  const bool is_number =
      !value.is_quoted && !value.text.empty() && value.text.size() < 10 && value.text.find_first_not_of("0123456789") == std::string::npos;
  if (is_number) return std::stoll(value.text);
  return value.text;
}

std::string absolute(const std::string& path, const std::string& file) {
  if (path.empty()) return path;
  const char* home = std::getenv("HOME");
  if (path.starts_with("~/") && home != nullptr) return std::string(home) + path.substr(1);
  return fs::absolute(fs::path(file).parent_path() / path).lexically_normal().string();
}

/// One file, or a list as in $KUBECONFIG.
std::string absolute_list(const std::string& list, const std::string& file) {
  if (std::error_code error; fs::exists(absolute(list, file), error)) return absolute(list, file);
  std::vector<std::string> paths = driver::adopted::kubeconfig_files(list);
  for (std::string& path : paths) path = absolute(path, file);
  return runtime::joined(paths, ":");
}

std::string quoted(const std::string& text) {
  constexpr std::string_view harmless = "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789-_./@";
  const bool plain = !text.empty() && text.find_first_not_of(harmless) == std::string::npos && text.front() != '-' && text.front() != '@' &&
                     scenario::plain_type(text) == PlainType::text;
  return plain ? text : runtime::json_text(Json(text));
}

std::string access_text(const InventoryNode& node) {
  if (!node.has_access) return "    access: none\n";
  if (const auto* container = std::get_if<machines::ContainerAccess>(&node.access)) {
    return "    container: {engine: " + container->engine + ", name: " + quoted(container->container) + "}\n";
  }
  const auto& ssh = std::get<machines::SshAccess>(node.access);
  std::string text = "    ssh: {host: " + quoted(ssh.host);
  if (!ssh.user.empty()) text += ", user: " + quoted(ssh.user);
  if (ssh.port != 0) text += ", port: " + std::to_string(ssh.port);
  if (!ssh.identity_file.empty()) text += ", identity_file: " + quoted(ssh.identity_file);
  if (!ssh.known_hosts_file.empty()) text += ", known_hosts_file: " + quoted(ssh.known_hosts_file);
  return text + "}\n";
}

}  // namespace

std::vector<std::string*> paths_in(Inventory& inventory) {
  std::vector<std::string*> paths{&inventory.supervised, &inventory.etcd_restore};
  if (inventory.etcd) paths.insert(paths.end(), {&inventory.etcd->ca_file, &inventory.etcd->certificate_file, &inventory.etcd->key_file});
  if (inventory.stop_when.alerts) {
    paths.insert(paths.end(), {&inventory.stop_when.alerts->token_file, &inventory.stop_when.alerts->ca_file});
  }
  for (InventoryNode& node : inventory.nodes) {
    if (auto* ssh = std::get_if<machines::SshAccess>(&node.access)) {
      paths.insert(paths.end(), {&ssh->identity_file, &ssh->known_hosts_file});
    }
    if (auto* redfish = std::get_if<client::RedfishAccess>(&node.controller)) {
      paths.insert(paths.end(), {&redfish->password_file, &redfish->ca_file});
    }
    if (auto* ipmi = std::get_if<machines::IpmiAccess>(&node.controller)) paths.push_back(&ipmi->password_file);
  }
  return paths;
}

Inventory parse_inventory(std::string_view text, const std::string& path) {
  scenario::DocumentLimits limits;
  limits.kind = "file that `skidpad discover` wrote";
  Value document;
  try {
    document = scenario::parse_document(text, limits);
  } catch (const Refusal& refusal) {
    throw scenario::ScenarioError(path, refusal);
  }
  auto inventory = machines::inventory_from_json(to_json(document));
  if (!inventory) {
    const std::string& message = inventory.error().message;
    const std::string field = message.substr(0, message.find(": "));
    throw scenario::ScenarioError(
        path, Refusal{Stage::shape, scenario::locate(document, field), field, message.substr(std::min(message.size(), field.size() + 2))});
  }
  Inventory& read = inventory.value();
  for (std::string* one : paths_in(read)) *one = absolute(*one, path);
  read.kubeconfig = absolute_list(read.kubeconfig, path);
  return std::move(read);
}

Inventory read_inventory(const std::string& path) { return parse_inventory(scenario::read_scenario_file(path, "inventory"), path); }

std::string inventory_text(const driver::adopted::Discovery& found) {
  const Inventory& inventory = found.inventory;
  std::string text = "# A cluster that skidpad may break, as `skidpad discover` found it: Kubernetes " + found.facts.release + ", " +
                     std::to_string(inventory.nodes.size()) + " nodes.\n";
  text += "# Please review it; the run is refused where the cluster no longer agrees.\n";
  text += "cluster: " + quoted(inventory.cluster) + "   # what --allow-cluster has to say\n";
  text += "uid: " + quoted(inventory.uid) + "   # of its namespace kube-system: no other cluster has it\n";
  text += "kubeconfig: " + quoted(inventory.kubeconfig) + "\n";
  text += "context: " + quoted(inventory.context) + "\n";
  text += "nodes_max: 1   # that one run may break; scenarios that touch more are not applicable\n";
  if (!inventory.supervised.empty()) {
    text += "supervised: " + quoted(inventory.supervised) + "   # made by `skidpad up`, whose supervisor leads to the nodes\n";
  } else if (!inventory.workload_image.empty()) {
    text += "workload_image: " + quoted(inventory.workload_image) + "\n";
  } else {
    text += "# workload_image: registry.example/skidpad:1   # what the scenarios' workload runs; without it only those without one apply\n";
  }
  text += "nodes:\n";
  for (const InventoryNode& node : inventory.nodes) {
    const auto facts =
        std::find_if(found.facts.nodes.begin(), found.facts.nodes.end(), [&](const NodeFacts& one) { return one.name == node.name; });
    text += "  - name: " + quoted(node.name) + (facts->ready ? "" : "   # not Ready now") + "\n";
    text += "    address: " + quoted(node.address) + "\n";
    text += "    roles: [" + runtime::joined(node.roles, ", ") + "]\n";
    if (!inventory.supervised.empty()) continue;
    text += access_text(node);
    if (node.has_access && std::holds_alternative<machines::SshAccess>(node.access)) {
      text += "    # redfish: {url: https://" + node.name +
              "-bmc, user: admin, password_file: bmc-password}   # or ipmi, or power_off and power_on: so that it can lose its power\n";
    }
  }
  return text;
}

}  // namespace skidpad::cli
