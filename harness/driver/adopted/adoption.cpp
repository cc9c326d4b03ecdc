#include "harness/driver/adopted/adoption.hpp"

#include <fcntl.h>
#include <unistd.h>

#include "harness/client/etcd/etcd_client.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/cluster/addon.hpp"
#include "harness/cluster/manifests.hpp"
#include "harness/driver/adopted/exec_credential.hpp"
#include "harness/driver/adopted/killed_runs.hpp"
#include "harness/driver/adopted/known_user.hpp"
#include "harness/driver/adopted/refusals.hpp"
#include "harness/driver/adopted/supervised_machines.hpp"
#include "harness/driver/process/host_gateway.hpp"
#include "harness/driver/process/supervisor.hpp"
#include "harness/machines/node_supply.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::driver::adopted {

using client::Kubeconfig;
using client::KubernetesClient;
using cluster::ExistingCluster;
using machines::InventoryNode;
using runtime::Error;
using runtime::ErrorCode;
using namespace std::chrono_literals;

namespace {

constexpr std::uint16_t etcd_port = 2379;
constexpr std::uint16_t kubelets_port = 10250;

Error refused(std::string why) { return Error(ErrorCode::forbidden, std::move(why)); }

bool plays(const InventoryNode& node, std::string_view role) {
  return std::find(node.roles.begin(), node.roles.end(), role) != node.roles.end();
}

/// Timers that no component of the cluster has come from the profile.
history::Timers with_own_timers(history::Timers read, const history::Timers& profile) {
  using history::Timers;
  for (const auto timer : {&Timers::probe_period, &Timers::termination_grace_period, &Timers::healer_poll_interval,
                           &Timers::healer_unhealthy_after, &Timers::healer_never_joined_after, &Timers::machine_provision_delay}) {
    read.*timer = profile.*timer;
  }
  return read;
}

/// Runs the adoption steps in order, until there is a driver or a step fails.
class Adoption {
 public:
  explicit Adoption(AdoptionOptions options) : options_(std::move(options)), inventory_(options_.inventory) {
    if (options_.made) options_.state_directory = options_.made->directory;
    runtime::RealRuntimeOptions real;
    real.program = "skidpad";
    real.seed = options_.seed;
    real.stops_on_signal = true;
    real.log_level = runtime::LogLevel::warning;
    runtime_ = std::make_unique<runtime::RealRuntime>(real);
    run_id_ = runtime::RealRuntime().random().name_suffix(6);  // not from the seed: a repeated run must not share its ID with the original
  }

  Result<std::unique_ptr<AdoptedDriver>> run() {
    if (std::string why = refuse_by_name(inventory_, options_.allowed); !why.empty()) return refused(std::move(why));
    if (!inventory_.etcd_restore.empty()) {
      TRY(member_script_, runtime_->disk().read(inventory_.etcd_restore));
    }
    TRY(UserAccess access, load_user_access(*runtime_, inventory_.kubeconfig, inventory_.context));
    admin_ = std::move(access.config);
    if (!inventory_.supervised.empty()) {
      TRY(enter_supervised());
    }
    TRY(runtime_->run_until_complete(look()));
    if (!inventory_.machines.create.empty()) {
      TRY(follow_machines());
    }
    if (std::string why = refuse_by_facts(inventory_, facts_); !why.empty()) return refused(std::move(why));
    add_what_inventory_knows(inventory_, facts_);
    set_aside_nodes_without_access();
    TRY(runtime_->run_until_complete(check_rights()));
    if (!options_.dry_run) {
      TRY(runtime_->run_until_complete(clear_the_way()));
      // Lets `skidpad clean` find the process that is breaking the cluster, even while the API is down.
      if (!inventory_.supervised.empty()) {
        TRY(runtime_->disk().write(inventory_.supervised + "/" + run_owner_file, std::to_string(::getpid())));
      }
    }
    if (inventory_.supervised.empty()) {
      TRY(reach_nodes());
    }
    machines_ = std::make_unique<MachineProviderClient>(*runtime_, provider_);
    TRY(runtime_->run_until_complete(complete()));
    return finished();
  }

 private:
  /// In a cluster of `skidpad up`, machines are reached through its supervisor, and everything else through its network.
  Result<void> enter_supervised() {
    auto state = process::read_supervisor_state(inventory_.supervised);
    if (!state) return wrap(state.error(), "supervised: the cluster is not up");
    home_network_ = runtime::FileDescriptor(::open("/proc/self/ns/net", O_RDONLY | O_CLOEXEC));
    TRY(process::join_cluster_network(state.value()));
    TRY(std::string token, runtime_->disk().read(inventory_.supervised + "/admin-token"));
    why_writes_survive_ = state.value().why_writes_survive;
    provider_.server = state.value().provider;
    provider_.token = token.substr(0, token.find('\n'));
    TRY(token, runtime_->disk().read(inventory_.supervised + "/provider-token"));
    user_token_ = token.substr(0, token.find('\n'));
    if (state.value().isolation != process::Isolation::loopback) host_gateway_ = process::HostGateway::url();
    admin_.servers.clear();
    for (const InventoryNode& node : inventory_.nodes) {
      if (plays(node, "control_plane")) admin_.servers.push_back("https://" + node.address + ":6443");
    }
    return runtime::success();
  }

  Task<Result<void>> look() {
    KubernetesClient api(*runtime_, admin_);
    const auto ask = [&api] { return look_at_cluster(api); };
    auto facts = co_await once_known(*runtime_, ask);
    if (!facts) co_return wrap(facts.error(), "asking the cluster of context " + inventory_.context);
    facts_ = std::move(facts.value());
    co_return runtime::success();
  }

  /// Earlier runs may have replaced nodes of the inventory.
  Result<void> follow_machines() {
    std::map<std::string, std::string> addresses;
    for (const NodeFacts& node : facts_.nodes) addresses[node.name] = node.address;
    options_.inventory.nodes = machines::MachineLedger(runtime_->disk(), options_.state_directory).updated(inventory_.nodes, addresses);
    TRY(for_machines_, PrivateKubeconfig::create(runtime_->disk(), inventory_.kubeconfig, inventory_.context));
    return runtime::success();
  }

  /// From here on the inventory has only the nodes that commands can run on.
  void set_aside_nodes_without_access() {
    for (const InventoryNode& node : inventory_.nodes) {
      if (!node.has_access) cluster_.nodes_without_access.insert(node.name);
    }
    std::erase_if(options_.inventory.nodes, [](const InventoryNode& node) { return !node.has_access; });
  }

  Task<Result<std::string>> read_node_file(std::string node, std::string path) {
    if (cluster_.nodes_without_access.contains(node)) co_return Error(ErrorCode::unsupported, "skidpad has no access to " + node);
    co_return co_await machines_->read_file(std::move(node), std::move(path));
  }

  /// The address at which the nodes reach this machine; "" if it has no direct route to them.
  Task<std::string> own_address() {
    if (inventory_.nodes.empty()) co_return "";
    for (const std::uint16_t port : std::vector<std::uint16_t>({facts_.apiserver_port, kubelets_port})) {
      runtime::ConnectOptions first;
      first.to = runtime::Endpoint{inventory_.nodes.front().address, port};
      first.timeout = 3s;
      const auto connection = co_await runtime_->network().connect(std::move(first));
      if (connection) co_return connection.value()->local().address;
    }
    co_return "";
  }

  /// Fails early: otherwise the run would wait in vain for objects that it may not read, and find out late that it may not create a
  /// namespace.
  Task<Result<void>> check_rights() {
    KubernetesClient api(*runtime_, admin_);
    for (const client::ResourceType& type : {client::types::pods, client::types::events, client::types::leases}) {
      client::ListOptions one;
      one.limit = 1;
      if (type == client::types::leases) one.namespace_name = "kube-system";
      auto listed = co_await api.list(type, std::move(one));
      if (!listed) co_return wrap(listed.error(), "a run could not watch the cluster");
    }
    Json wanted;
    wanted["metadata"]["name"] = "skidpad-" + run_id_;
    client::WriteOptions only_asked;
    only_asked.dry_run = true;
    auto allowed = co_await api.create(client::types::namespaces, std::move(wanted), only_asked);
    if (!allowed) co_return wrap(allowed.error(), "a run could not make its namespace");
    co_return runtime::success();
  }

  /// Another run's effects or leftovers would be mistaken for this run's.
  Task<Result<void>> clear_the_way() {
    KubernetesClient api(*runtime_, admin_);
    auto runs = co_await namespaces_of_runs(api);
    if (!runs) co_return runs.error();
    for (const RunNamespace& one : runs.value()) {
      if (one.run == RunNamespace::Run::goes_on) {
        co_return refused("another run is in progress there (process " + one.owner.substr(one.owner.rfind('/') + 1) + ", namespace " +
                          one.name + "); wait for its end, or stop it");
      }
      if (one.run == RunNamespace::Run::elsewhere) {
        co_return refused("a run from another machine is in progress there or was killed (" + one.owner + ", namespace " + one.name +
                          "); if it is over, `skidpad clean` removes what it left");
      }
    }
    if (runs.value().empty()) co_return runtime::success();
    co_return co_await clean_up(api, std::move(runs.value()));
  }

  Task<Result<void>> clean_up(KubernetesClient& api, std::vector<RunNamespace> runs) {
    if (inventory_.supervised.empty()) {
      auto nodes = co_await machines::clean_nodes(*runtime_, inventory_.nodes, backend_options());
      for (const machines::CleanedRun& left : nodes) {
        if (left.alive) co_return refused("another run is in progress on node " + left.node);
        if (!left.problem.empty()) co_return refused("a killed run left something on node " + left.node + ": " + left.problem);
      }
    }
    std::vector<std::string> undone;
    if (!inventory_.supervised.empty()) {
      MachineProviderClient machines(*runtime_, provider_);
      auto restored = co_await restore_supervised(machines, undone);
      if (!restored) co_return wrap(restored.error(), "reverting the faults of a killed run");
    }
    for (const RunNamespace& one : runs) {
      auto removed = co_await remove_run_namespace(api, one.name, undone);
      if (!removed) co_return wrap(removed.error(), "removing " + one.name + ", which a killed run left");
      limits_.push_back("a killed run had left the namespace " + one.name + "; it was removed, and its faults were reverted");
    }
    co_return runtime::success();
  }

  machines::NodeBackendOptions backend_options() const {
    machines::NodeBackendOptions backend;
    backend.run_id = run_id_;
    if (!options_.skidpad.empty()) backend.skidpad = options_.skidpad;
    backend.state_directory = options_.state_directory;
    backend.member_script = member_script_;
    backend.distribution = inventory_.distribution;
    backend.machines = inventory_.machines;
    backend.deleted_max = inventory_.nodes_max;
    if (for_machines_) backend.kubeconfig = for_machines_->path();
    backend.dry_run = options_.dry_run;
    backend.show = options_.show;
    return backend;
  }

  Result<void> reach_nodes() {
    std::vector<client::machines::MachineSpec> nodes;
    for (const InventoryNode& node : inventory_.nodes) {
      client::machines::MachineSpec spec;
      spec.name = node.name;
      spec.address = node.address;
      spec.labels["role"] = machines::machine_role(node);
      if (plays(node, "etcd")) spec.labels["etcd"] = "true";
      if (options_.made) spec.units.push_back({.name = "kubelet", .argv = {"/usr/bin/kubelet"}});  // an upgrade may replace it
      nodes.push_back(std::move(spec));
    }
    MakeNodeBackend make = [nodes = inventory_.nodes, backend = backend_options()](runtime::Runtime& runtime) {
      return machines::make_node_backend(runtime, nodes, backend);
    };
    const std::string for_pods = inventory_.controller_image.empty() ? "" : runtime_->run_until_complete(own_address());
    TRY(nodes_, NodeService::start(std::move(make), std::move(nodes), for_pods));
    cluster_.spec.provider = nodes_->controller_options().server;
    cluster_.spec.provider_token = nodes_->controller_options().token;
    cluster_.makes_machines = !inventory_.machines.create.empty() && !for_pods.empty();
    provider_ = nodes_->client_options();
    user_token_ = nodes_->user_token();
    return runtime::success();
  }

  Task<Result<void>> complete() {
    describe();
    CO_TRY(co_await list_machines());
    co_await find_room();
    co_await find_kinds();
    co_await find_api_servers();
    co_await read_kubelet_file();
    co_await read_restart_delay();
    co_await find_own_api_servers();
    co_await find_etcd();
    if (inventory_.stop_when.etcd_healthy_below && !cluster_.lacks_etcd.empty()) {
      co_return refused("stop_when.etcd_healthy_below cannot be watched: " + cluster_.lacks_etcd);
    }
    KubernetesClient api(*runtime_, admin_);
    CO_TRY(settings_before_, co_await settings_of_nodes(api));
    if (nodes_ && !options_.dry_run) {
      for (const InventoryNode& node : inventory_.nodes) {
        auto before = co_await machines::inspect_node(*runtime_, node, backend_options());
        if (!before) co_return wrap(before.error(), "inspecting node " + node.name);
        before_[node.name] = std::move(before.value());
      }
    }
    co_return runtime::success();
  }

  /// Takes roles, release and timers from the cluster.
  void describe() {
    cluster_.name = inventory_.cluster;
    cluster_.run_namespace = "skidpad-" + run_id_;
    cluster_.run_owner = runtime_->host_name() + "/" + std::to_string(::getpid());
    cluster_.only_shown = options_.dry_run && nodes_;
    cluster_.workload_image = inventory_.workload_image;
    cluster_.controller_image = inventory_.controller_image;
    cluster_.is_disposable = options_.made.has_value();
    cluster_.assets.worker_template.labels["role"] = "worker";
    cluster_.can_roll_back = !inventory_.rollback.empty();
    cluster_.upgrade_to = inventory_.upgrade_to;
    cluster_.replaces_nodes = inventory_.replaces_nodes;
    cluster_.untainted = facts_.untainted;
    cluster_.touched_max = inventory_.nodes_max;
    cluster_.stop_when = inventory_.stop_when;
    cluster_.one_process = is_release_of("k3s", facts_.release);
    cluster::ClusterSpec& spec = cluster_.spec;
    cluster::ClusterPlan& plan = cluster_.assets.plan;
    spec.etcd_count = spec.control_plane_count = spec.worker_count = 0;
    spec.release = facts_.release;
    spec.timers = options_.made ? with_own_timers(facts_.timers, options_.made->timers) : facts_.timers;
    std::set<std::string> zones;
    bool overlap = false;
    for (const NodeFacts& node : facts_.nodes) {
      cluster::NodePlan planned;
      planned.name = node.name;
      planned.address = node.address;
      planned.pod_cidr = node.pod_cidr;
      planned.control_plane = node.control_plane;
      planned.etcd = node.etcd;
      planned.worker = node.worker;
      planned.is_node = node.is_node;
      planned.zone = node.zone;
      plan.nodes.push_back(std::move(planned));
      spec.control_plane_count += node.control_plane ? 1 : 0;
      spec.etcd_count += node.etcd ? 1 : 0;
      spec.worker_count += node.worker && !node.control_plane && !node.etcd ? 1 : 0;
      overlap = overlap || (node.control_plane && node.etcd);
      if (node.worker && !node.zone.empty()) zones.insert(node.zone);
    }
    spec.zone_count = zones.size();
    spec.topology = facts_.nodes.size() == 1 ? cluster::TopologyType::standalone
                    : overlap                ? cluster::TopologyType::overlapping_planes
                                             : cluster::TopologyType::separated_planes;
    plan.apiserver_port = facts_.apiserver_port;
    for (const cluster::Addon* addon : cluster::addons()) {
      if (!addon->word.empty() && facts_.apps.contains(std::string(addon->program))) {
        spec.controllers[std::string(addon->word)] = language::default_settings(addon->keys);
      }
    }
    if (!inventory_.supervised.empty()) {  // the programs are ours, and so is the workload's image
      if (cluster_.workload_image.empty()) cluster_.workload_image = cluster::image_of(spec, "workload");
      return;
    }
    for (const char* component : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet"}) {
      cluster::Component& there = spec.components[component];
      there.owner = "cluster";
      there.version = facts_.release;
    }
  }

  /// The machines that exist now are the desired ones. Any other is a replacement.
  Task<Result<void>> list_machines() {
    CO_TRY(const auto listed, co_await machines_->list());
    for (const client::machines::Machine& machine : listed) {
      if (machine.state != client::machines::MachineState::deleting) cluster_.assets.machines.push_back(machine.spec);
    }
    co_return runtime::success();
  }

  /// Without permission to list all pods, the workload's pods keep their default requests.
  Task<void> find_room() {
    KubernetesClient api(*runtime_, admin_);
    auto nodes = co_await api.list_all(client::types::nodes);
    auto pods = co_await api.list_all(client::types::pods);
    if (nodes && pods) cluster_.rooms = cluster::room_on_nodes(nodes.value().items, pods.value().items);
  }

  /// Null if it cannot be read.
  Task<Json> read_discovery(KubernetesClient& api, std::string path) {
    auto reading = api.raw("GET", std::move(path));
    const auto text = co_await runtime::with_timeout(*runtime_, std::chrono::seconds(5), std::move(reading));
    auto parsed = runtime::parse_json(text ? text.value() : "");
    co_return parsed ? std::move(parsed.value()) : Json();
  }

  /// Groups without a dot are the same in every cluster. An extension API server that is down is left out, as Helm does.
  Task<void> find_kinds() {
    KubernetesClient api(*runtime_, admin_);
    const Json groups = co_await read_discovery(api, "/apis");
    std::set<std::string> kinds;
    for (const Json& group : runtime::list_at(groups, {"groups"})) {
      for (const Json& version : runtime::list_at(group, {"versions"})) {
        const std::string name = runtime::text_at(version, {"groupVersion"});
        if (name.find('.') == std::string::npos) continue;
        const Json resources = co_await read_discovery(api, "/apis/" + name);
        for (const Json& resource : runtime::list_at(resources, {"resources"})) {
          kinds.insert({name, name + "/" + runtime::text_at(resource, {"kind"})});
        }
      }
    }
    cluster_.served_kinds.assign(kinds.begin(), kinds.end());
  }

  /// Addresses each API server directly, as in clusters that the harness creates. If one is unreachable, all requests go to the server in
  /// the user's kubeconfig.
  Task<void> find_api_servers() {
    cluster_.assets.admin = admin_;
    if (!inventory_.supervised.empty()) co_return;
    Kubeconfig each = admin_;
    each.servers.clear();
    for (const cluster::NodePlan* node : cluster_.assets.plan.control_plane_nodes()) {
      each.servers.push_back("https://" + node->address + ":" + std::to_string(facts_.apiserver_port));
    }
    std::string why = each.servers.empty() ? "no node runs one" : "";
    if (inventory_.nodes.empty()) why = "skidpad has no access to the nodes";
    for (const std::string& server : each.servers) {
      if (!why.empty()) break;
      client::ClientOptions quick;
      quick.connect_timeout = quick.request_timeout = 3s;
      Kubeconfig one = each;
      one.servers = {server};
      KubernetesClient api(*runtime_, one, quick);
      const auto ask = [&api] { return api.raw("GET", "/version"); };
      auto ready = co_await once_known(*runtime_, ask);
      if (!ready) why = ready.error().message;
    }
    if (why.empty()) cluster_.assets.admin = std::move(each);
    else limits_.push_back("API servers are asked through " + admin_.servers.front() + " alone, and count as one: " + why);
  }

  /// With kubeadm, the components of a control-plane node use only that node's API server.
  Task<void> find_own_api_servers() {
    if ((inventory_.upgrade.empty() && !options_.made) || !inventory_.supervised.empty()) co_return;
    for (const cluster::NodePlan* node : cluster_.assets.plan.control_plane_nodes()) {
      for (const auto& [component, file] : {std::pair("kube-controller-manager", "controller-manager.conf"),
                                            std::pair("kube-scheduler", "scheduler.conf"), std::pair("kubelet", "kubelet.conf")}) {
        auto text = co_await machines_->read_file(node->name, std::string("/etc/kubernetes/") + file);
        if (text && text.value().find("server: https://" + node->address + ":") != std::string::npos) {
          cluster_.ask_own_api_server.insert(std::string(component) + "/" + node->name);
        }
      }
    }
  }

  /// The fallback if /configz cannot be read through the API.
  Task<void> read_kubelet_file() {
    if (facts_.kubelets_told) co_return;
    auto text = co_await read_node_file(cluster_.assets.plan.nodes.back().name, inventory_.distribution.kubelet_config);
    const auto config = text ? runtime::parse_yaml(text.value()) : Result<Json>(text.error());
    if (config) apply_kubelet(config.value(), cluster_.spec.timers);
    else limits_.push_back("no kubelet reports its timers, so the defaults are assumed: " + config.error().message);
  }

  /// Reads the kubelet's restart delay from the systemd unit that kubeadm's package or kind installs.
  Task<void> read_restart_delay() {
    const std::string node = cluster_.assets.plan.nodes.back().name;
    history::Timers& timers = cluster_.spec.timers;
    auto machine = co_await machines_->get(node);
    if (!machine) co_return;
    for (const client::machines::MachineUnit& unit : machine.value().spec.units) {
      if (unit.name == "kubelet") {
        timers.kubelet_restart_delay = std::chrono::duration_cast<Duration>(std::chrono::duration<double>(unit.restart_seconds));
      }
    }
    if (!inventory_.supervised.empty()) co_return;
    for (const char* directory : {"/etc/systemd/system/", "/usr/lib/systemd/system/", "/lib/systemd/system/"}) {
      auto unit = co_await machines_->read_file(node, directory + inventory_.distribution.kubelet_unit + ".service");
      if (!unit) continue;
      if (const auto delay = restart_delay_of(unit.value())) timers.kubelet_restart_delay = *delay;
      co_return;
    }
  }

  Task<Result<std::string>> read_etcd_file(std::string given, std::string on_node) {
    if (!given.empty()) co_return runtime_->disk().read(given);
    const auto nodes = cluster_.assets.plan.control_plane_nodes();
    if (nodes.empty()) {
      co_return Error(ErrorCode::not_found, "no node of the cluster has certificates for it; `etcd` in the inventory names others");
    }
    co_return co_await read_node_file(nodes.front()->name, std::move(on_node));
  }

  /// With the certificate that the cluster's own clients have, or the user's.
  Task<void> find_etcd() {
    const machines::EtcdAccess given = inventory_.etcd.value_or(machines::EtcdAccess{});
    cluster::ClusterAssets& assets = cluster_.assets;
    const EtcdFiles files = etcd_files_of(facts_.release, inventory_.distribution);
    auto authority = co_await read_etcd_file(given.ca_file, files.authority);
    auto certificate = co_await read_etcd_file(given.certificate_file, files.certificate);
    auto key = co_await read_etcd_file(given.key_file, files.key);
    std::string why = assets.plan.etcd_nodes().empty() ? "no node of the cluster is known to run it" : "";
    for (const auto* read : {&authority, &certificate, &key}) {
      if (!*read && why.empty()) why = read->error().message;
    }
    for (const cluster::NodePlan* node : assets.plan.etcd_nodes()) {
      const std::uint16_t port = inventory_.distribution.etcd_port;
      if (port != etcd_port) {
        runtime_->network().redirect(runtime::Endpoint{node->address, etcd_port}, runtime::Endpoint{node->address, port});
      }
    }
    if (why.empty()) {
      assets.etcd_ca_pem = authority.value();
      assets.etcd_client_certificate_pem = certificate.value();
      assets.etcd_client_key_pem = key.value();
      why = co_await ask_etcd();
      if (!why.empty() && nodes_ && (is_release_of("k3s", facts_.release) || is_release_of("rke2", facts_.release))) {
        why = co_await ask_etcd_through_tunnels();
      }
    }
    if (why.empty()) co_return;
    cluster_.lacks_etcd = "its etcd cannot be asked: " + why;
    limits_.push_back(cluster_.lacks_etcd);
    for (cluster::NodePlan& node : assets.plan.nodes) node.etcd = false;
  }

  Task<std::string> ask_etcd_through_tunnels() {
    auto opened = co_await open_etcd_tunnels(*runtime_, inventory_.nodes, options_.state_directory);
    if (!opened) co_return opened.error().message;
    etcd_tunnels_ = std::move(opened.value());
    co_return co_await ask_etcd();
  }

  Task<std::string> ask_etcd() {
    client::EtcdClientOptions options;
    runtime::TlsClientOptions tls;
    tls.ca_pem = cluster_.assets.etcd_ca_pem;
    tls.certificate_pem = cluster_.assets.etcd_client_certificate_pem;
    tls.key_pem = cluster_.assets.etcd_client_key_pem;
    options.tls = std::move(tls);
    options.request_timeout = 3s;
    for (const cluster::NodePlan* node : cluster_.assets.plan.etcd_nodes()) options.endpoints.push_back({node->address, etcd_port});
    const runtime::Endpoint first = options.endpoints.front();
    client::EtcdClient etcd(*runtime_, std::move(options));
    auto status = co_await etcd.status(first);
    if (!status) co_return status.error().message;
    cluster_.spec.etcd_release = status.value().version;
    co_return std::string();
  }

  std::unique_ptr<AdoptedDriver> finished() {
    AdoptedDriverOptions driver;
    driver.name = options_.driver_name;
    driver.cluster = std::move(cluster_);
    driver.kubeconfig = inventory_.kubeconfig;
    driver.context = inventory_.context;
    driver.upgrade = inventory_.upgrade;
    driver.rollback = inventory_.rollback;
    driver.home_network = std::move(home_network_);
    driver.host_gateway = host_gateway_;
    driver.why_writes_survive = why_writes_survive_;
    driver.user_access = provider_;
    driver.user_access.token = user_token_;
    driver.limits = std::move(facts_.unread);
    driver.limits.insert(driver.limits.end(), limits_.begin(), limits_.end());
    driver.nodes = inventory_.supervised.empty() ? inventory_.nodes : std::vector<InventoryNode>();
    driver.before = std::move(before_);
    driver.settings_before = std::move(settings_before_);
    driver.etcd_tunnels = std::move(etcd_tunnels_);
    driver.backend = backend_options();
    driver.for_machines = std::move(for_machines_);
    return std::make_unique<AdoptedDriver>(std::move(runtime_), std::move(nodes_), std::move(provider_), std::move(driver));
  }

  AdoptionOptions options_;
  const machines::Inventory& inventory_;
  std::string run_id_;
  std::string member_script_;  ///< the administrator's script
  std::string user_token_, host_gateway_, why_writes_survive_;
  runtime::FileDescriptor home_network_;
  std::unique_ptr<runtime::RealRuntime> runtime_;
  Kubeconfig admin_;
  std::unique_ptr<PrivateKubeconfig> for_machines_;
  EtcdTunnels etcd_tunnels_;
  ClusterFacts facts_;
  client::machines::MachineProviderClientOptions provider_;
  std::unique_ptr<NodeService> nodes_;
  std::unique_ptr<MachineProviderClient> machines_;
  ExistingCluster cluster_;
  std::vector<std::string> limits_;
  std::map<std::string, machines::NodeSnapshot> before_;
  SettingsOfNodes settings_before_;
};

}  // namespace

Result<std::unique_ptr<AdoptedDriver>> adopt(AdoptionOptions options) {
  Adoption adoption(std::move(options));
  return adoption.run();
}

}  // namespace skidpad::driver::adopted
