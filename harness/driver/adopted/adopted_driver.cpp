#include "harness/driver/adopted/adopted_driver.hpp"

#include "harness/cluster/installed_controllers.hpp"
#include "harness/cluster/metrics_ports.hpp"
#include "harness/driver/adopted/killed_runs.hpp"
#include "harness/driver/adopted/supervised_machines.hpp"
#include "harness/driver/process/disk_trouble.hpp"
#include "harness/driver/process/package_advice.hpp"
#include "harness/driver/process/process_driver.hpp"
#include "harness/driver/process/user_namespace.hpp"
#include "harness/machines/machine_ledger.hpp"
#include "harness/machines/node_command.hpp"
#include "harness/machines/node_container_shell.hpp"
#include "harness/runtime/real/own_environment.hpp"

namespace skidpad::driver::adopted {

using client::machines::MachineState;
using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

namespace {

constexpr Duration node_settled_max = 2min;
/// A controller that marked a node while it was down needs time to see that it is back.
constexpr int object_settled_in_graces = 2;

}  // namespace

Task<Result<SettingsOfNodes>> settings_of_nodes(client::KubernetesClient& api) {
  CO_TRY(const client::ObjectList nodes, co_await api.list_all(client::types::nodes));
  SettingsOfNodes all;
  for (const client::ObjectPointer& node : nodes.items) all[client::name_of(*node)] = cluster::settings_of(*node);
  co_return all;
}

AdoptedDriver::AdoptedDriver(std::unique_ptr<runtime::RealRuntime> runtime, std::unique_ptr<NodeService> nodes,
                             client::machines::MachineProviderClientOptions provider, AdoptedDriverOptions options)
    : runtime_(std::move(runtime)),
      nodes_(std::move(nodes)),
      machines_(std::make_unique<MachineProviderClient>(*runtime_, std::move(provider))),
      options_(std::move(options)) {}

Prospect AdoptedDriver::prospect(Capability capability, Nodes nodes) {
  const auto no = [](const char* why) { return Prospect{Prospect::Kind::no, why}; };
  const auto depends = [](const char* on) { return Prospect{Prospect::Kind::depends, on}; };
  const bool containers = nodes == Nodes::containers;
  switch (capability) {
    case Capability::replace_machines:
      return depends(containers ? "skidpad has created the cluster" : "the inventory says how (`machines`)");
    case Capability::exchange_components: return no("skidpad does not choose the release of a real cluster's etcd");
    case Capability::break_volumes:
    case Capability::lose_unsynced_writes: return no("skidpad does not control the nodes' disks");
    case Capability::disorder_packets:
      return no("no node counts packets that it repeats or reorders, and a fault without a witness proves nothing");
    case Capability::skip_time: return no("only simulated time can be skipped");
    case Capability::set_clocks_of_programs: return no("all programs of a machine have the same clock");
    case Capability::fill_config_disks: return no("a node with a full root disk may no longer accept logins");
    case Capability::slow_disks: return no("no node has a way to slow its disk down");
    case Capability::cut_links:
    case Capability::lose_packets:
    case Capability::limit_bandwidth:
    case Capability::withhold_names: return depends("the nodes have nft or iptables");
    case Capability::delay_packets: return depends("the nodes have tc, and kernels with netem");
    case Capability::fill_disks: return depends("etcd's data is on a disk that is the node's alone");
    case Capability::set_clocks:
      return containers ? no("containers share the clock of their host") : depends("each node has a kernel of its own");
    case Capability::withhold_processors:
      return containers ? no("containers share the processors of their host") : depends("each node has a kernel of its own");
    case Capability::withhold_memory:
      return containers ? no("containers share the memory of their host") : depends("each node has a kernel of its own");
    case Capability::withhold_registry: return depends("the nodes have ip");
    case Capability::stop_container_runtime: return depends("the container runtime is a unit of systemd");
    case Capability::restore_quorum: return depends("it is a cluster of kubeadm, k3s or RKE2, or the inventory has a script for it");
    case Capability::owner_upgrade:
      return containers ? no("there is no inventory that could name the command; --driver remote has one")
                        : depends("the inventory says how (`upgrade`)");
    case Capability::power_machines: return containers ? Prospect{} : depends("the inventory says how a node is switched off and on");
    default: return {};
  }
}

std::string AdoptedDriver::lacks(Capability capability) const {
  if (const Prospect general = prospect(capability, Nodes::machines); general.kind == Prospect::Kind::no && nodes_) return general.why;
  if (capability == Capability::replace_machines) {
    return options_.cluster.makes_machines
               ? ""
               : "skidpad does not create or delete the machines of an existing cluster, unless its inventory has `machines`";
  }
  if (capability == Capability::owner_upgrade) {
    return options_.upgrade.empty() ? "the inventory does not say how; expected `upgrade`, a command" : "";
  }
  if (!nodes_) {  // machines of `skidpad up`
    if (capability == Capability::lose_unsynced_writes || capability == Capability::break_volumes) return options_.why_writes_survive;
    const bool needs_tracer = capability == Capability::fill_disks || capability == Capability::slow_disks;
    if (needs_tracer && process::find_tracer().empty()) return "strace is missing; " + process::install_advice("strace");
    const Prospect ours = process::ProcessDriver::prospect(capability);
    return ours.kind == Prospect::Kind::no ? ours.why : "";
  }
  const auto why = nodes_->lacking().find(capability);
  return why == nodes_->lacking().end() ? "" : why->second;
}

Task<Result<void>> AdoptedDriver::install_controllers(const cluster::ClusterSpec& wanted) {
  client::KubernetesClient admin(*runtime_, options_.cluster.assets.admin);
  std::vector<Json> objects = cluster::objects_to_install(options_.cluster, wanted);
  if (!options_.nodes.empty()) std::ranges::move(cluster::metrics_services(objects), std::back_inserter(objects));
  options_.cluster.spec.controllers = wanted.controllers;
  options_.cluster.spec.releases = wanted.releases;
  co_return co_await cluster::install_controllers(admin, options_.cluster.run_namespace, std::move(objects));
}

Task<Result<void>> AdoptedDriver::upgrade(ReleaseChange change) {
  const std::vector<std::string>& words = change == ReleaseChange::rollback ? options_.rollback : options_.upgrade;
  const std::string name = change == ReleaseChange::rollback ? "rollback" : "upgrade";
  runtime::ProcessSpec command;
  command.executable = "/bin/sh";  // finds the program on the PATH
  const std::string log = log_directory_ + "/" + name + ".log";
  command.arguments = {"-c", "log=$1; shift; exec \"$@\" >\"$log\" 2>&1 </dev/null", "sh", log};
  if (options_.home_network && ::geteuid() == 0 && !process::in_user_namespace()) {
    const std::string network = "/proc/" + std::to_string(::getpid()) + "/fd/" + std::to_string(options_.home_network.number());
    command.arguments.insert(command.arguments.end(), {"nsenter", "--net=" + network, "--"});
  }
  command.arguments.insert(command.arguments.end(), words.begin(), words.end());
  command.environment = runtime::own_environment();
  if (options_.backend.show) options_.backend.show("this machine", machines::shell_line(words));
  if (options_.backend.dry_run) co_return runtime::success();
  CO_TRY(const auto kubeconfig, PrivateKubeconfig::create(runtime_->disk(), options_.kubeconfig, options_.context));
  command.environment["KUBECONFIG"] = kubeconfig->path();
  is_upgraded_ = true;
  auto done = co_await runtime_->processes().run(std::move(command));
  if (!done) co_return wrap(done.error(), name);
  if (done.value().status.code == 0) co_return runtime::success();
  co_return Error(ErrorCode::io, "the " + name + " command ended with exit code " + std::to_string(done.value().status.code) +
                                     "; its output is in " + log);
}

Task<Result<std::unique_ptr<runtime::StandardStreams>>> AdoptedDriver::shell_in_container(std::string node, std::string id) {
  const auto nodes = machines::MachineLedger(runtime_->disk(), options_.backend.state_directory).updated(options_.nodes);
  const auto found = std::ranges::find(nodes, node, &machines::InventoryNode::name);
  if (found == nodes.end()) co_return co_await Driver::shell_in_container(node, id);
  const std::string sockets = options_.backend.state_directory + "/tunnels";
  CO_TRY(runtime_->disk().make_directories(sockets, 0700));
  const auto access = machines::make_node_access(*runtime_, *found, sockets);
  CO_TRY(co_await access->run(machines::words("true"), "", 10s));
  CO_TRY(std::unique_ptr<runtime::StandardStreams> shell,
         access->start(machines::container_shell_command(id, options_.backend.distribution.runtime_socket)));
  co_return shell;
}

/// Finds the nodes that were replaced by the cluster's own controllers rather than by the run's healer, and stops comparing them.
Task<std::set<std::string>> AdoptedDriver::give_up_replaced_nodes(client::KubernetesClient& api) {
  std::set<std::string> replaced;
  auto listing = api.list_all(client::types::nodes);
  const auto listed = co_await runtime::with_timeout(*runtime_, 10s, std::move(listing));
  const auto machines = co_await machines_->list();
  if (!listed || !machines) co_return replaced;
  Json nodes = Json::object();
  for (const client::ObjectPointer& node : listed.value().items) nodes["items"].push_back(*node);
  for (const auto& [name, successor] : successors(options_.cluster.assets.plan.nodes, nodes_of(nodes, Json::object()))) {
    const auto has_machine = [&machines](const std::string& node) {
      return std::ranges::any_of(machines.value(), [&node](const auto& one) { return one.spec.name == node; });
    };
    if (has_machine(successor)) continue;
    replaced.insert(name);
    options_.settings_before.erase(name);
  }
  std::erase_if(options_.nodes, [&replaced](const machines::InventoryNode& node) { return replaced.contains(node.name); });
  co_return replaced;
}

/// Faults have already been healed. This covers the ones that could not be.
Task<Result<void>> AdoptedDriver::switch_on_all(std::set<std::string> except) {
  auto machines = co_await machines_->list();
  if (!machines) co_return machines.error();
  Result<void> done = runtime::success();
  for (const auto& machine : machines.value()) {
    if (machine.state != MachineState::off || except.contains(machine.spec.name)) continue;
    auto on = co_await machines_->set_power(machine.spec.name, true);
    if (!on && done) done = wrap(on.error(), "switching on " + machine.spec.name);
  }
  co_return done;
}

/// Updates the nodes and API servers to those that exist at the end of the run.
void AdoptedDriver::follow_machines(const std::vector<client::machines::Machine>& machines) {
  std::set<std::string> names;
  std::vector<std::string> servers;
  for (const auto& machine : machines) {
    names.insert(machine.spec.name);
    if (nodes_->installed().contains(machine.spec.name)) options_.before.erase(machine.spec.name);
    const auto role = machine.spec.labels.find("role");
    if (role != machine.spec.labels.end() && role->second == "control-plane" && !machine.spec.address.empty()) {
      servers.push_back("https://" + machine.spec.address + ":" + std::to_string(options_.cluster.assets.plan.apiserver_port));
    }
  }
  std::set<std::string> known(nodes_->installed().begin(), nodes_->installed().end());
  for (const machines::InventoryNode& node : options_.nodes) known.insert(node.name);
  std::ranges::set_difference(known, names, std::inserter(deleted_, deleted_.end()));
  options_.nodes = machines::MachineLedger(runtime_->disk(), options_.backend.state_directory).updated(std::move(options_.nodes));
  std::erase_if(options_.nodes, [&](const machines::InventoryNode& node) { return !names.contains(node.name); });
  std::erase_if(options_.settings_before, [&](const auto& node) { return deleted_.contains(node.first); });
  if (options_.cluster.assets.admin.servers.size() > 1 && !servers.empty()) options_.cluster.assets.admin.servers = std::move(servers);
}

/// A node that has just been powered on may still be starting its services.
Task<Result<NodeChanges>> AdoptedDriver::compare_nodes() {
  NodeChanges left;
  const runtime::Instant due = runtime_->now() + node_settled_max;
  const Upgrader upgrader = is_upgraded_                             ? Upgrader::owner
                            : options_.cluster.spec.releases.empty() ? Upgrader::none
                                                                     : Upgrader::version_operator;
  for (const machines::InventoryNode& node : options_.nodes) {
    const auto before = options_.before.find(node.name);
    for (;;) {
      auto after = co_await machines::inspect_node(*runtime_, node, options_.backend);
      const NodeChanges changes = after ? changes_on_node(before == options_.before.end() ? nullptr : &before->second, after.value(),
                                                          upgrader, options_.backend.distribution)
                                        : NodeChanges();
      if ((!after || changes.contains(unexpected_changes)) && runtime_->now() < due) {
        co_await runtime_->sleep_for(1s);
        continue;
      }
      if (!after) co_return wrap(after.error(), "inspecting node " + node.name);
      for (const auto& [group, lines] : changes) {
        for (const std::string& line : lines) left[group].push_back(node.name + ": " + line);
      }
      break;
    }
  }
  co_return left;
}

/// A Node that was deleted with its machine counts as replaced, which is a node healer's job.
Task<Result<std::vector<std::string>>> AdoptedDriver::compare_node_objects(client::KubernetesClient& api) {
  const runtime::Instant due = runtime_->now() + object_settled_in_graces * options_.cluster.spec.timers.node_monitor_grace_period;
  for (;;) {
    auto after = co_await settings_of_nodes(api);
    std::vector<std::string> left;
    if (after && options_.cluster.makes_machines) left = left_by_replacements(options_.settings_before, after.value(), deleted_);
    for (const auto& [name, before] : options_.settings_before) {
      if (!after) break;
      const std::string subject = "Node " + name + ": ";
      if (const auto now = after.value().find(name); now != after.value().end()) {
        for (const std::string& change : cluster::changed_settings(before, now->second)) left.push_back(subject + change);
        continue;
      }
      bool is_replaced = false;
      if (!nodes_) {
        const auto machine = co_await machines_->get(name);
        is_replaced = !machine && machine.error().code == ErrorCode::not_found;
      }
      if (!is_replaced) left.push_back(subject + "it is gone");
    }
    if (after && (left.empty() || runtime_->now() >= due)) co_return left;
    if (runtime_->now() >= due) co_return wrap(after.error(), "listing the Nodes");
    co_await runtime_->sleep_for(500ms);
  }
}

Task<Leftovers> AdoptedDriver::tear_down() {
  std::vector<std::string> left;
  const auto tell = [&left](std::string_view what, const Result<void>& done) {
    if (!done) left.push_back(std::string(what) + ": " + done.error().message);
  };
  std::vector<std::string> undone;
  std::set<std::string> replaced;
  if (nodes_) {
    client::KubernetesClient api(*runtime_, options_.cluster.assets.admin);
    if (!options_.cluster.is_disposable && !options_.cluster.only_shown) replaced = co_await give_up_replaced_nodes(api);
    auto healed = co_await machines_->heal_all_links();
    tell("links", healed);
    auto powered = co_await switch_on_all(replaced);
    tell("power", powered);
    auto listed = co_await machines_->list();
    auto taken_back = co_await nodes_->finish(*runtime_, replaced);
    tell("faults", taken_back);
    if (listed && options_.cluster.makes_machines) follow_machines(listed.value());
  } else {
    auto restored = co_await restore_supervised(*machines_, undone);
    tell("faults", restored);
  }
  // A disposable cluster is about to be deleted anyway, and the user is waiting.
  if (options_.cluster.is_disposable && runtime_->stop().stop_requested()) co_return Leftovers();
  client::KubernetesClient admin(*runtime_, options_.cluster.assets.admin);
  auto removed = co_await remove_run_namespace(admin, options_.cluster.run_namespace, undone);
  tell("Namespace " + options_.cluster.run_namespace, removed);
  auto compared = co_await compare_nodes();
  NodeChanges changes = compared ? compared.value() : NodeChanges();
  std::ranges::move(changes[unexpected_changes], std::back_inserter(left));
  auto objects = co_await compare_node_objects(admin);
  if (objects) left.insert(left.end(), objects.value().begin(), objects.value().end());
  Leftovers leftovers;
  leftovers.checked = compared && objects;
  changes[unexpected_changes] = std::move(left);
  if (!replaced.empty()) changes["replaced_nodes"].assign(replaced.begin(), replaced.end());
  leftovers.found = changes;
  co_return leftovers;
}

}  // namespace skidpad::driver::adopted
