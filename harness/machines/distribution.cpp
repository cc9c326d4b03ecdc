#include "harness/machines/distribution.hpp"

#include <algorithm>
#include <array>
#include <cctype>

#include "harness/machines/node_command.hpp"

namespace skidpad::machines {
namespace {

struct DistributionKey {
  const char* name;
  std::string Distribution::* member;
  const char* about;

  bool is_unit() const { return std::string_view(name).ends_with("_unit"); }
};

constexpr std::array<DistributionKey, 13> distribution_keys{{
    {"configuration", &Distribution::configuration,
     "the directory whose files are compared after a run, and which your upgrade may change"},
    {"kubelet_data", &Distribution::kubelet_data, "the kubelet's root directory"},
    {"kubelet_config", &Distribution::kubelet_config, "its configuration file, for its timers"},
    {"kubelet_kubeconfig", &Distribution::kubelet_kubeconfig, "its kubeconfig, which tells a partition where the API is"},
    {"kubelet_unit", &Distribution::kubelet_unit, "the systemd service that runs it"},
    {"etcd_data", &Distribution::etcd_data, "the directory whose disk `fill_disk` fills"},
    {"etcd_ca", &Distribution::etcd_ca, "etcd's certificate authority on a control plane node"},
    {"etcd_certificate", &Distribution::etcd_certificate, "a client certificate for etcd there"},
    {"etcd_key", &Distribution::etcd_key, "its key"},
    {"runtime_unit", &Distribution::runtime_unit, "the systemd service of the container runtime"},
    {"runtime_socket", &Distribution::runtime_socket, "its CRI socket, for commands in containers"},
    {"runtime_data", &Distribution::runtime_data, "its root directory, where mounts may come and go"},
    {"runtime_state", &Distribution::runtime_state, "its state directory, likewise"},
}};

/// The scripts on the nodes split their output at spaces, and match paths as patterns.
bool is_plain_name(const std::string& text) {
  return std::ranges::all_of(text, [](unsigned char letter) {
    return std::isalnum(letter) != 0 || std::string_view("/._-@+").find(static_cast<char>(letter)) != std::string_view::npos;
  });
}

}  // namespace

std::string Distribution::with_variables(const std::string& script) const {
  std::string variables;
  for (const DistributionKey& key : distribution_keys) variables += std::string(key.name) + "=" + shell_quoted(this->*key.member) + "\n";
  return variables + script;
}

Distribution read_distribution(client::machines::JsonReader& inventory) {
  Distribution distribution;
  if (inventory.value("distribution").is_null()) return distribution;
  client::machines::JsonReader reader(inventory.value("distribution"), "distribution");
  for (const DistributionKey& key : distribution_keys) {
    if (reader.value(key.name).is_null()) continue;
    std::string text = reader.text(key.name, true);
    if (key.is_unit() && text.ends_with(".service")) text.resize(text.rfind('.'));
    while (text.ends_with('/')) text.pop_back();
    const bool is_right = is_plain_name(text) && !text.empty() &&
                          (key.is_unit() ? text.front() != '-' && text.find('/') == std::string::npos : text.front() == '/');
    if (!is_right) {
      reader.refuse(reader.path_of(key.name),
                    key.is_unit() ? "the name of a systemd service" : "an absolute path below /, of letters, digits and ._-@+");
    }
    distribution.*key.member = std::move(text);
  }
  distribution.api_port = static_cast<std::uint16_t>(reader.integer("api_port", distribution.api_port, 1, 65535));
  distribution.etcd_port = static_cast<std::uint16_t>(reader.integer("etcd_port", distribution.etcd_port, 1, 65535));
  reader.finish_within(inventory);
  return distribution;
}

runtime::FormatTable distribution_format() {
  runtime::FormatTable table{.title = "Distribution in an inventory",
                             .about = "Paths and units on the nodes. skidpad looks for what is absent where kubeadm, k3s and RKE2 have it.",
                             .column = "Key"};
  for (const DistributionKey& key : distribution_keys) table.rows.push_back({key.name, key.about});
  table.rows.push_back({"api_port", "the port of each API server"});
  table.rows.push_back({"etcd_port", "the client port of each etcd member"});
  return table;
}

}  // namespace skidpad::machines
