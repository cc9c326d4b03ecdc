#include "harness/cluster/cluster_maker.hpp"

#include "harness/client/kubernetes/provisioned_volumes.hpp"

namespace skidpad::cluster {
namespace {

using client::KubernetesClient;
using client::machines::MachineFile;
using client::machines::MachineProviderClient;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Instant;
using runtime::Runtime;
using runtime::success;

constexpr Duration look_interval = std::chrono::milliseconds(500);
constexpr Duration first_member_wait_max = std::chrono::seconds(10);
constexpr std::uint16_t etcd_metrics_port = 2381;  ///< the last port that a member opens: those for its peers serve by then

/// etcd's static pod on one machine.
struct EtcdMember {
  client::machines::Machine machine;
  MachineFile manifest;
};

class Maker {
 public:
  Maker(Runtime& runtime, MachineProviderClient& machines, KubernetesClient& admin, const ClusterAssets& assets, MakeOptions options)
      : runtime_(runtime), machines_(machines), admin_(admin), assets_(assets), options_(std::move(options)),
        due_(runtime.now() + options_.deadline) {}

  Task<Result<void>> run() {
    auto made = co_await make_machines();
    if (!made) co_return made.error();
    done("machines");
    auto joined = co_await start_other_members();
    if (!joined) co_return joined.error();
    auto serving = co_await wait_until("the API server", &Maker::api_serves);
    if (!serving) co_return serving.error();
    done("api");
    for (const Json& object : assets_.objects) {
      auto created = co_await create(object);
      if (!created) co_return created.error();
    }
    done("add-ons");
    auto labelled = co_await wait_until("all nodes to register", &Maker::label_nodes);
    if (!labelled) co_return labelled.error();
    auto ready = co_await wait_until("all nodes to be Ready", &Maker::nodes_ready);
    if (!ready) co_return ready.error();
    auto running = co_await wait_until("all add-on pods to be Ready", &Maker::pods_ready);
    if (!running) co_return running.error();
    done("nodes");
    co_return success();
  }

 private:
  void done(std::string_view step) {
    if (options_.progress) options_.progress(step);
  }

  /// etcd's first member starts with its machine, as kubeadm has it, the others when it serves. Each asks its peers whether the cluster
  /// exists already, and waits a second for every one that listens but does not serve yet: begun at once, all would wait for each other.
  Task<Result<void>> make_machines() {
    std::map<std::string, MachineFile> etcd_manifests;
    for (MachineSpec machine : assets_.machines) {
      const auto manifest = std::find_if(machine.files.begin(), machine.files.end(), [](const MachineFile& file) { return file.path == etcd_manifest_path; });
      if (manifest != machine.files.end()) {
        const bool first = etcd_manifests.empty();
        etcd_manifests[machine.name] = *manifest;
        if (!first) machine.files.erase(manifest);
      }
      auto created = co_await machines_.create(machine);
      if (!created) co_return wrap(created.error(), "creating machine " + machine.name);
    }
    for (const MachineSpec& machine : assets_.machines) {
      auto running = co_await machines_.wait_until_running(machine.name, due_ - runtime_.now());
      if (!running) co_return wrap(running.error(), "starting machine " + machine.name);
      if (const auto manifest = etcd_manifests.find(machine.name); manifest != etcd_manifests.end()) {
        etcd_members_.push_back({std::move(running.value()), std::move(manifest->second)});
      }
    }
    co_return success();
  }

  Task<Result<void>> start_other_members() {
    for (std::size_t i = 1; i < etcd_members_.size(); ++i) {
      if (i == 1) co_await wait_for_first_member(etcd_members_.front().machine.spec.address);
      const auto& [machine, held_back] = etcd_members_[i];
      const std::string doing = "starting etcd on " + machine.spec.name;
      auto manifest = client::machines::expand(held_back, machine);
      if (!manifest) co_return wrap(manifest.error(), doing);
      auto written = co_await machines_.write_file(machine.spec.name, std::move(manifest.value()));
      if (!written) co_return wrap(written.error(), doing);
    }
    co_return success();
  }

  /// Not for ever: the others only start later for it, and what is wrong with etcd is told by whoever waits for the API.
  Task<void> wait_for_first_member(std::string address) {
    const Instant due = std::min(due_, runtime_.now() + first_member_wait_max);
    runtime::ConnectOptions metrics;
    metrics.to = runtime::Endpoint{std::move(address), etcd_metrics_port};
    metrics.timeout = 5 * options_.poll_interval;
    while (runtime_.now() < due) {
      auto connected = co_await runtime_.network().connect(metrics);
      if (connected) co_return;
      co_await runtime_.sleep_for(options_.poll_interval);
    }
  }

  using Condition = Task<Result<bool>> (Maker::*)();
  /// Polls until the condition says true; its errors are ordinary while the cluster comes up.
  Task<Result<void>> wait_until(std::string what, Condition condition) {
    std::string last = "nothing yet";
    const Instant overdue = runtime_.now() + std::chrono::minutes(2);  // from then on, the looks would cost more than the cluster
    while (runtime_.now() < due_) {
      auto holds = co_await (this->*condition)();
      if (holds && holds.value()) co_return success();
      if (!holds) last = holds.error().message;
      if (holds && !missing_.empty()) last = missing_;
      // A control plane that hosts itself has programs wait for each other's ports by ending and starting again.
      const bool hosts_itself = assets_.recovery_machine.has_value();
      if (options_.hopeless && !hosts_itself && runtime_.now() >= next_look_) {
        next_look_ = runtime_.now() + look_interval;
        if (const std::string why = options_.hopeless(); !why.empty()) co_return Error(ErrorCode::invalid, why);
      }
      const Duration pause = runtime_.now() < overdue ? options_.poll_interval : Duration(std::chrono::seconds(1));
      co_await runtime_.sleep_for(pause);
    }
    co_return Error(ErrorCode::timeout, "timed out waiting for " + what + ": " + last);
  }

  Task<Result<bool>> api_serves() {
    auto answer = co_await admin_.raw("GET", "/readyz");
    if (!answer) co_return answer.error();
    co_return true;
  }

  Task<Result<void>> create(Json object) {
    auto type = type_of(object);
    if (!type) co_return type.error();
    const std::string name = object["kind"].get<std::string>() + " " + client::key_of(object);
    for (;;) {
      auto created = co_await admin_.create(type.value(), object);
      if (created || created.error().code == ErrorCode::already_exists) co_return success();
      const ErrorCode code = created.error().code;
      // Of several API servers one may have come up just now: its admission is the last thing to be ready, and says no until then.
      const bool starting = created.error().message.find("not yet ready to handle request") != std::string::npos;
      if (code == ErrorCode::invalid || (code == ErrorCode::forbidden && !starting) || runtime_.now() > due_) {
        co_return wrap(created.error(), "creating " + name);
      }
      co_await runtime_.sleep_for(options_.poll_interval);
    }
  }

  /// Roles are labels that a kubelet may not give itself; kubeadm's init phase does the same.
  Task<Result<bool>> label_nodes() {
    while (labelled_ < assets_.plan.nodes.size()) {
      const NodePlan& node = assets_.plan.nodes[labelled_];
      Json labels = node.labels;
      if (node.control_plane) labels["node-role.kubernetes.io/control-plane"] = "";
      if (node.etcd) labels["node-role.kubernetes.io/etcd"] = "";
      if (node.worker) labels["node-role.kubernetes.io/worker"] = "";
      if (node.worker) labels[pool_label] = "first";
      if (!node.zone.empty()) labels["topology.kubernetes.io/zone"] = node.zone;
      Json patch;
      patch["metadata"]["labels"] = std::move(labels);
      auto patched = co_await admin_.patch(client::types::nodes, "", node.name, client::PatchType::merge, std::move(patch));
      missing_ = "node " + node.name;
      if (!patched) co_return patched.error();
      ++labelled_;
    }
    missing_.clear();
    co_return true;
  }

  Task<Result<bool>> nodes_ready() {
    auto nodes = co_await admin_.list(client::types::nodes);
    if (!nodes) co_return nodes.error();
    for (const auto& node : nodes.value().items) {
      if (client::is_node_ready(*node)) continue;
      missing_ = "node " + client::name_of(*node) + " is not Ready";
      // A real kubelet names here what its container runtime lacks.
      const std::string why = runtime::text_at(client::condition_of(*node, "Ready"), {"message"});
      if (!why.empty()) missing_ += ": " + why;
      co_return false;
    }
    missing_ = "a node is missing";
    co_return nodes.value().items.size() >= assets_.plan.nodes.size() + assets_.plan.hollow.names.size();
  }

  Task<Result<bool>> pods_ready() {
    // The DaemonSet's two numbers first: a list of all pods every few milliseconds would cost what the cluster starts with.
    auto proxies = co_await admin_.get(client::types::daemon_sets, "kube-system", "kube-proxy");
    if (!proxies) co_return proxies.error();
    missing_ = "kube-proxy is not on every node";
    // Where the user's kubelet is, kube-proxy is no pod.
    const auto& nodes = assets_.plan.nodes;
    const auto wanted = std::count_if(nodes.begin(), nodes.end(), [](const NodePlan& node) { return !node.real_kubelet; });
    if (runtime::integer_at(proxies.value(), {"status", "numberReady"}) < wanted) co_return false;
    client::ListOptions in_system;
    in_system.namespace_name = "kube-system";
    auto pods = co_await admin_.list(client::types::pods, std::move(in_system));
    if (!pods) co_return pods.error();
    for (const auto& pod : pods.value().items) {
      // What a hollow node says of its pods is made up.
      const auto& hollow = assets_.plan.hollow.names;
      if (client::is_pod_ready(*pod) || std::find(hollow.begin(), hollow.end(), runtime::text_at(*pod, {"spec", "nodeName"})) != hollow.end()) continue;
      missing_ = "pod " + client::name_of(*pod) + " is not Ready";
      co_return false;
    }
    for (const auto& pod : pods.value().items) {
      if (!runtime::text_at(client::labels_of(*pod), {"component"}).starts_with("bootstrap-")) continue;
      missing_ = "the temporary control plane still runs";
      co_return false;
    }
    co_return true;
  }

  Runtime& runtime_;
  MachineProviderClient& machines_;
  KubernetesClient& admin_;
  const ClusterAssets& assets_;
  MakeOptions options_;
  Instant due_;
  Instant next_look_{};
  std::vector<EtcdMember> etcd_members_;
  std::size_t labelled_ = 0;
  std::string missing_;
};

}  // namespace

Result<client::ResourceType> type_of(const Json& object) {
  using namespace client::types;
  static const client::ResourceType* const known[] = {
      &pods, &nodes, &namespaces, &services, &endpoints, &config_maps, &secrets, &service_accounts, &deployments, &replica_sets,
      &daemon_sets, &stateful_sets, &jobs, &cron_jobs, &leases, &pod_disruption_budgets, &roles, &role_bindings, &cluster_roles,
      &cluster_role_bindings, &custom_resource_definitions, &priority_classes, &storage_classes, &csi_drivers};
  const std::string api_version = runtime::text_at(object, {"apiVersion"});
  const std::string kind = runtime::text_at(object, {"kind"});
  for (const client::ResourceType* type : known) {
    if (type->kind == kind && type->api_version() == api_version) return *type;
  }
  return Error(ErrorCode::invalid, "unknown kind " + api_version + " " + kind);
}

Task<Result<void>> make_cluster(Runtime& runtime, MachineProviderClient& machines, KubernetesClient& admin, const ClusterAssets& assets,
                                MakeOptions options) {
  Maker maker(runtime, machines, admin, assets, std::move(options));
  co_return co_await maker.run();
}

}  // namespace skidpad::cluster
