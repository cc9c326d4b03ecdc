#include "harness/driver/adopted/discovery.hpp"

#include "harness/cluster/manifests.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/driver/adopted/user_kubeconfig.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/machines/local_containers.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad::driver::adopted {

using machines::InventoryNode;
using runtime::Error;
using runtime::ErrorCode;

namespace {

/// Parses kind's provider ID, such as "kind://docker/lab/lab-worker", into the container and its engine.
std::optional<machines::ContainerAccess> container_of(const std::string& provider_id) {
  constexpr std::string_view scheme = "kind://";
  if (!provider_id.starts_with(scheme)) return std::nullopt;
  const std::string rest = provider_id.substr(scheme.size());
  machines::ContainerAccess access;
  access.engine = rest.substr(0, rest.find('/'));
  access.container = rest.substr(rest.rfind('/') + 1);
  return access;
}

Task<Result<ClusterFacts>> ask(runtime::Runtime& runtime, client::Kubeconfig config, runtime::Duration etcd_patience) {
  client::KubernetesClient api(runtime, std::move(config));
  const runtime::Instant due = runtime.now() + etcd_patience;
  const auto lacks_etcd = [](const NodeFacts& node) { return node.control_plane && !node.etcd; };
  while (true) {
    auto facts = co_await look_at_cluster(api);
    if (!facts || runtime.now() >= due || std::ranges::none_of(facts.value().nodes, lacks_etcd)) co_return facts;
    co_await runtime.sleep_for(std::chrono::seconds(1));
  }
}

}  // namespace

std::vector<InventoryNode> inventory_nodes(const std::vector<NodeFacts>& nodes, const machines::SshAccess& ssh) {
  std::vector<InventoryNode> all;
  for (const NodeFacts& facts : nodes) {
    InventoryNode node;
    node.name = facts.name;
    node.address = facts.address;
    if (facts.control_plane) node.roles.emplace_back("control_plane");
    if (facts.etcd) node.roles.emplace_back("etcd");
    if (facts.worker || node.roles.empty()) node.roles.emplace_back("worker");
    if (const auto container = container_of(facts.provider_id)) {
      node.access = *container;
    } else {
      machines::SshAccess access = ssh;
      access.host = facts.address;
      node.access = std::move(access);
    }
    all.push_back(std::move(node));
  }
  return all;
}

Result<Discovery> discover(const DiscoveryOptions& options) {
  runtime::RealRuntimeOptions real;
  real.stops_on_signal = true;
  real.log_level = runtime::LogLevel::warning;
  runtime::RealRuntime runtime(real);
  Discovery found;
  machines::Inventory& inventory = found.inventory;
  inventory.kubeconfig = options.kubeconfig;
  TRY(const UserAccess access, load_user_access(runtime, options.kubeconfig, options.context));
  inventory.context = access.context;
  auto facts = runtime.run_until_complete(ask(runtime, access.config, options.etcd_patience));
  if (!facts) return wrap(facts.error(), "asking the cluster of context " + inventory.context);
  found.facts = std::move(facts.value());
  inventory.uid = found.facts.uid;
  inventory.cluster = options.name.empty() ? access.config.cluster_name : options.name;
  // `skidpad up` puts its kubeconfig beside its supervisor's state.
  for (const std::string& file : kubeconfig_files(options.kubeconfig)) {
    const std::string directory = runtime::parent_path(file);
    if (!process::read_supervisor_state(directory)) continue;
    const auto own = client::load_kubeconfig(runtime.disk(), directory + "/kubeconfig");
    if (own && own.value().ca_pem == access.config.ca_pem) inventory.supervised = directory;
  }
  inventory.nodes = inventory_nodes(found.facts.nodes, options.ssh);
  if (options.is_api_only) {
    for (InventoryNode& node : inventory.nodes) node.has_access = false;
    if (!std::exchange(inventory.supervised, "").empty()) inventory.workload_image = cluster::image_of(cluster::ClusterSpec(), "workload");
    return found;
  }
  const bool wants_ssh = options.ssh.port != 0 || !(options.ssh.user + options.ssh.identity_file + options.ssh.known_hosts_file).empty();
  if (!wants_ssh && inventory.supervised.empty()) {
    inventory.nodes =
        runtime.run_until_complete(machines::with_local_containers(runtime, std::move(inventory.nodes), {"docker", "podman", "nerdctl"}));
  }
  return found;
}

}  // namespace skidpad::driver::adopted
