#include "harness/scenario/running/cluster_view.hpp"

#include "harness/client/machines/replacement_name.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/history/events.hpp"
#include "harness/scenario/running/client_pod.hpp"
#include "harness/scenario/running/etcd_health.hpp"

namespace skidpad::scenario {
namespace {

using client::ObjectPointer;
using runtime::text_at;
using namespace std::chrono_literals;

constexpr std::uint16_t etcd_port = 2379;
constexpr std::uint16_t etcd_metrics_port = 2381;

/// Looks are rare only on a crowded host, where a healthy server may wait seconds for a core.
Duration ask_time_max(const ViewOptions& view) { return view.poll_interval > 1s ? 5 * view.poll_interval : Duration(1s); }

client::EtcdClientOptions etcd_options(const cluster::ClusterAssets& assets, const ViewOptions& view) {
  client::EtcdClientOptions options;
  for (const cluster::NodePlan* node : assets.plan.etcd_nodes()) options.endpoints.push_back(runtime::Endpoint{node->address, etcd_port});
  if (!assets.etcd_aliases.empty()) options.endpoints.clear();
  for (const std::string& alias : assets.etcd_aliases) options.endpoints.push_back(runtime::Endpoint{alias, etcd_port});
  if (options.endpoints.empty()) options.endpoints.push_back(runtime::Endpoint{"127.0.0.1", 1});  // an etcd that is not ours to ask: nobody answers
  runtime::TlsClientOptions tls;
  tls.ca_pem = assets.etcd_ca_pem;
  tls.certificate_pem = assets.etcd_client_certificate_pem;
  tls.key_pem = assets.etcd_client_key_pem;
  options.tls = std::move(tls);
  options.connect_timeout = options.request_timeout = ask_time_max(view);
  return options;
}

/// Each server once.
std::vector<std::string> api_server_urls(const cluster::ClusterAssets& assets) {
  if (assets.api_aliases.empty()) return assets.admin.servers;
  std::vector<std::string> urls;
  for (const cluster::NodePlan* node : assets.plan.control_plane_nodes()) urls.push_back("https://" + node->address + ":" + std::to_string(assets.plan.apiserver_port));
  return urls;
}

/// For a pod or a Deployment in the workload's namespace.
bool is_of_workload(const Json& object, const ViewOptions& options) { return !options.workload_apps || options.workload_apps->contains(text_at(client::labels_of(object), {"app"})) || is_client_pod(object); }

/// Pods of the control plane and controllers tell of layer "controllers"; what runs on every node anyway tells of none.
std::string_view layer_of(const Json& pod, const ViewOptions& options) {
  if (client::namespace_of(pod) == options.workload_namespace && is_of_workload(pod, options)) return "workload";
  if (options.workload_apps && client::namespace_of(pod) != "kube-system") return "";
  const Json& labels = client::labels_of(pod);
  const std::string component = text_at(labels, {"component"});
  if (component == "kube-scheduler" || component == "kube-controller-manager") return "controllers";
  const cluster::Addon* controller = cluster::find_addon(text_at(labels, {"app"}));
  return controller == nullptr ? "" : controller->layer;
}

/// /readyz lists all its checks, one a line, and marks those that failed with "[-]". Any other error is told as it is.
std::string failed_checks_of(const std::string& error) {
  std::string failed;
  for (std::size_t at = error.find("[-]"); at != std::string::npos; at = error.find("[-]", at + 1)) failed += (failed.empty() ? "not ready: " : ", ") + error.substr(at + 3, error.find_first_of(":\n\\", at) - at - 3);
  return failed.empty() ? error.substr(0, 200) : failed;
}

}  // namespace

std::string_view wish_for(const Json& node) {
  const Json& annotations = client::annotations_of(node);
  if (annotations.contains("skidpad.dev/skip-remediation") || annotations.contains("skidpad.dev/paused")) return "leave_alone";
  return annotations.contains("skidpad.dev/remediate") ? "replace" : "";
}

client::InformerOptions eagerly_in(std::string namespace_name) {
  client::InformerOptions options;
  options.namespace_name = std::move(namespace_name);
  options.backoff_first = 100ms;
  options.backoff_max = 1s;
  return options;
}

ClusterView::ClusterView(runtime::Runtime& runtime, client::KubernetesClient& admin, const cluster::ClusterAssets& assets,
                         history::Recorder& recorder, Instant start, ViewOptions options)
    : runtime_(runtime),
      admin_(admin),
      assets_(assets),
      recorder_(recorder),
      start_(start),
      options_(std::move(options)),
      informers_(admin),
      node_informer_(informers_.informer(client::types::nodes, eagerly_in(""))),
      pod_informer_(informers_.informer(client::types::pods, eagerly_in(""))),
      deployment_informer_(informers_.informer(client::types::deployments, eagerly_in(options_.workload_namespace))),
      lease_informer_(informers_.informer(client::types::leases, eagerly_in("kube-system"))),
      event_informer_(informers_.informer(client::types::events, eagerly_in(""))),
      etcd_client_(runtime, etcd_options(assets, options_)) {
  for (const cluster::NodePlan& node : assets_.plan.nodes) {
    if (node.control_plane || node.etcd) slots_.push_back(node.name);
  }
  etcd_.wanted = assets_.plan.etcd_nodes().size();
  api_servers_.wanted = api_server_urls(assets_).size();
  // Before the handlers that may ask for the counts.
  const auto count_again = [this](const ObjectPointer&) {
    counted_nodes_.reset();
    counted_pods_.reset();
  };
  for (client::Informer* informer : {&node_informer_, &pod_informer_, &deployment_informer_}) informer->add_handler(client::on_any_change(count_again));
  watch_nodes();
  watch_pods();
  watch_leases();
  watch_events();
}

void ClusterView::record_object(const std::string& subject, std::string_view change, std::string_view layer, bool healthy, Json extra) {
  recorder_.object(now(), subject, change, layer, healthy, std::move(extra));
}

void ClusterView::watch_nodes() {
  const auto tell = [this](const ObjectPointer& node, std::string_view change) {
    Json extra = {{"ready", client::condition_status(*node, "Ready")}};
    if (runtime::bool_at(*node, {"spec", "unschedulable"})) extra["unschedulable"] = true;
    if (client::is_deleting(*node)) extra["deleting"] = true;
    if (is_worker(client::name_of(*node))) {
      extra["worker"] = true;
      extra["created"] = text_at(*node, {"metadata", "creationTimestamp"});
      if (const std::string zone = text_at(client::labels_of(*node), {"topology.kubernetes.io/zone"}); !zone.empty()) extra["zone"] = zone;
      if (const std::string_view wish = wish_for(*node); !wish.empty()) extra["wish"] = wish;
    }
    record_object("Node/" + client::name_of(*node), change, "nodes", change != "deleted" && client::is_node_ready(*node), std::move(extra));
  };
  client::InformerHandler handler;
  handler.added = [tell](const ObjectPointer& node) { tell(node, "added"); };
  handler.updated = [tell](const ObjectPointer& before, const ObjectPointer& node) {
    // Heartbeats change nothing that a reader of the trace could use.
    const bool same = client::condition_status(*before, "Ready") == client::condition_status(*node, "Ready") &&
                      runtime::find(*before, {"spec"}) == runtime::find(*node, {"spec"}) && client::is_deleting(*before) == client::is_deleting(*node) &&
                      wish_for(*before) == wish_for(*node);
    if (!same) tell(node, "modified");
  };
  handler.deleted = [tell](const ObjectPointer& node) { tell(node, "deleted"); };
  node_informer_.add_handler(std::move(handler));
}

void ClusterView::watch_pods() {
  const auto tell = [this](const ObjectPointer& pod, std::string_view change) {
    const std::string_view layer = layer_of(*pod, options_);
    if (layer.empty()) return;
    Json extra = {{"node", text_at(*pod, {"spec", "nodeName"})}, {"phase", text_at(*pod, {"status", "phase"})}};
    if (client::is_deleting(*pod)) extra["deleting"] = true;
    record_object("Pod/" + client::key_of(*pod), change, layer, change != "deleted" && client::is_pod_ready(*pod) && !client::is_deleting(*pod), std::move(extra));
  };
  client::InformerHandler handler;
  handler.added = [tell](const ObjectPointer& pod) { tell(pod, "added"); };
  handler.updated = [tell](const ObjectPointer& before, const ObjectPointer& pod) {
    const bool same = client::is_pod_ready(*before) == client::is_pod_ready(*pod) && client::is_deleting(*before) == client::is_deleting(*pod) &&
                      text_at(*before, {"spec", "nodeName"}) == text_at(*pod, {"spec", "nodeName"}) &&
                      text_at(*before, {"status", "phase"}) == text_at(*pod, {"status", "phase"});
    if (!same) tell(pod, "modified");
  };
  handler.deleted = [tell](const ObjectPointer& pod) { tell(pod, "deleted"); };
  pod_informer_.add_handler(std::move(handler));
}

void ClusterView::watch_leases() {
  const auto tell = [this](const ObjectPointer& lease, std::string_view change) {
    // Its health is its holder's pod's; a Lease by itself has no level.
    Json fields = {{"change", change}, {"layer", "controllers"}, {"holder", text_at(*lease, {"spec", "holderIdentity"})}};
    // We hear of it late if the API server that we listen to was cut off.
    if (const auto acquired = client::time_at(*lease, {"spec", "acquireTime"})) {
      const auto held = std::chrono::duration_cast<std::chrono::milliseconds>(runtime_.wall_now() - *acquired);
      if (held > 1s) fields["held_ms"] = held.count();
    }
    recorder_.event(now(), history::event_kind::object, "Lease/" + client::key_of(*lease), std::move(fields));
  };
  client::InformerHandler handler;
  handler.added = [this, tell](const ObjectPointer& lease) {
    leases_renewed_[client::name_of(*lease)] = runtime_.now();
    tell(lease, "added");
  };
  handler.updated = [this, tell](const ObjectPointer& before, const ObjectPointer& lease) {
    leases_renewed_[client::name_of(*lease)] = runtime_.now();
    if (text_at(*before, {"spec", "holderIdentity"}) != text_at(*lease, {"spec", "holderIdentity"})) tell(lease, "modified");
  };
  handler.deleted = [this, tell](const ObjectPointer& lease) {
    leases_renewed_.erase(client::name_of(*lease));
    tell(lease, "deleted");
  };
  lease_informer_.add_handler(std::move(handler));
}

void ClusterView::watch_events() {
  const auto tell = [this](const ObjectPointer& event) {
    if (options_.has_past && !event_informer_.has_synced()) return;
    const std::string kind = text_at(*event, {"involvedObject", "kind"});
    const std::string name = text_at(*event, {"involvedObject", "name"});
    const std::string reason = text_at(*event, {"reason"});
    const std::string message = text_at(*event, {"message"});
    std::string source = text_at(*event, {"source", "component"});
    if (source.empty()) source = text_at(*event, {"reportingComponent"});
    recorder_.event(now(), kind + "/" + name, history::KubernetesEvent{.reason = reason, .message = message, .source = source, .warning = text_at(*event, {"type"}) == "Warning"});
    if (source != cluster::program_for(cluster::Duty::replaces_nodes)) return;
    // The healer's own account of what it does, by node.
    if (reason == "RemediationStarted" || reason == "RemediationFinished" || reason == "RemediationFailed") is_replacing_ = reason == "RemediationStarted";
    if (reason == "RemediationStarted") recorder_.remediation(now(), name, "started", message);
    if (reason == "RemediationFinished") recorder_.remediation(now(), name, "finished", message);
    if (reason == "RemediationFailed") recorder_.remediation(now(), name, "failed", message);
    if (reason == "RemediationRestricted") recorder_.remediation(now(), name, "restricted", message);
  };
  client::InformerHandler handler;
  handler.added = tell;
  event_informer_.add_handler(std::move(handler));
}

Task<void> ClusterView::run() {
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup tasks(stop);
  informers_.start(tasks);
  tasks.spawn("poll_etcd", poll_etcd());
  tasks.spawn("poll_api_servers", poll_api_servers());
  co_await tasks.join();
}

Task<void> ClusterView::wait_until_synced() { return informers_.wait_until_synced(); }

Task<void> ClusterView::poll_etcd() {
  std::map<std::string, client::EtcdClient> members;  // by address
  const auto member_at = [&](const std::string& address) -> client::EtcdClient& {
    if (const auto known = members.find(address); known != members.end()) return known->second;
    client::EtcdClientOptions options = etcd_client_.options();
    options.endpoints = {runtime::Endpoint{address, etcd_port}};
    return members.try_emplace(address, runtime_, std::move(options)).first->second;
  };
  std::optional<std::map<std::string, std::string>> told;
  std::set<std::string> placed;
  for (;;) {
    history::Level level;
    std::optional<std::string> leader;
    std::vector<std::string> addresses;
    for (const cluster::NodePlan* node : assets_.plan.etcd_nodes()) addresses.push_back(node->address);
    for (const std::string& address : addresses) {
      // The plan changes when a machine is replaced, and when the planes move.
      const auto planned = std::ranges::find_if(assets_.plan.nodes, [&address](const cluster::NodePlan& node) { return node.etcd && node.address == address; });
      if (planned == assets_.plan.nodes.end()) continue;
      ++level.wanted;
      const std::string node = planned->name;
      const MemberHealth health = co_await ask_health(member_at(address));
      if (health.trouble.empty()) ++level.healthy;
      else level.unhealthy[node] = health.trouble;
      // Which node holds which member decides later whether a fault explains a lost quorum; pods need not tell.
      if (health.id && placed.insert(node).second) recorder_.event(now(), "EtcdMember/" + client::to_text(*health.id), history::ObjectSeen{.change = "added", .layer = "etcd", .node = node});
      if (health.leads) leader = node;
    }
    if (std::cmp_not_equal(etcd_.wanted, level.wanted)) told.reset();
    etcd_ = {static_cast<std::size_t>(level.healthy), static_cast<std::size_t>(level.wanted)};
    etcd_leader_ = leader;
    if (std::exchange(told, level.unhealthy) != level.unhealthy) recorder_.event(now(), "etcd", std::move(level));
    co_await runtime_.sleep_for(options_.poll_interval);
  }
}

Task<void> ClusterView::poll_api_servers() {
  std::map<std::string, std::unique_ptr<client::KubernetesClient>> servers;
  client::ClientOptions options;
  options.user_agent = "skidpad-view";
  options.connect_timeout = options.request_timeout = ask_time_max(options_);
  const auto client_of = [&](const std::string& url) {
    client::Kubeconfig config = assets_.admin;
    config.servers = {url};
    return std::make_unique<client::KubernetesClient>(runtime_, std::move(config), options);
  };
  std::optional<std::size_t> told;
  std::set<const client::KubernetesClient*> silent;
  for (;;) {
    std::size_t healthy = 0;
    std::map<std::string, std::string> unhealthy;
    const std::vector<std::string> urls = api_server_urls(assets_);
    for (const std::string& url : urls) {
      if (!servers.contains(url)) servers[url] = client_of(url);
    }
    for (const std::string& url : urls) {
      const auto& server = servers.at(url);
      auto answer = co_await server->raw("GET", "/readyz");
      if (answer) ++healthy;
      else unhealthy[url] = failed_checks_of(answer.error().message);
      // Watches to a machine without power would wait in silence until the kernel gives their connection up.
      if (answer) silent.erase(server.get());
      else if (answer.error().code == runtime::ErrorCode::timeout && silent.insert(server.get()).second) admin_.reconnect();
    }
    if (api_servers_.wanted != urls.size()) told.reset();
    api_servers_ = {healthy, urls.size()};
    if (told != healthy) recorder_.event(now(), "api", history::Level{.healthy = static_cast<std::int64_t>(healthy), .wanted = static_cast<std::int64_t>(api_servers_.wanted), .unhealthy = std::move(unhealthy)});
    told = healthy;
    co_await runtime_.sleep_for(options_.poll_interval);
  }
}

void ClusterView::expect_another_node() {
  ++nodes_added_;
  counted_nodes_.reset();
}

void ClusterView::follow_plan() { counted_nodes_.reset(); }

Health ClusterView::nodes() const {
  if (counted_nodes_) return *counted_nodes_;
  Health& health = counted_nodes_.emplace();
  health.wanted = static_cast<std::size_t>(std::ranges::count(assets_.plan.nodes, true, &cluster::NodePlan::is_node)) + nodes_added_;
  for (const auto& [key, node] : node_informer_.store().objects()) health.healthy += client::is_node_ready(*node) ? 1 : 0;
  return health;
}

Health ClusterView::pods() const {
  if (counted_pods_) return *counted_pods_;
  Health& health = counted_pods_.emplace();
  health.wanted = options_.stateful_pods;
  for (const auto& [key, deployment] : deployment_informer_.store().objects()) {
    if (is_of_workload(*deployment, options_)) health.wanted += static_cast<std::size_t>(runtime::integer_at(*deployment, {"spec", "replicas"}, 1));
  }
  for (const ObjectPointer& pod : pod_informer_.store().in_namespace(options_.workload_namespace)) {
    const ObjectPointer node = node_informer_.store().find(text_at(*pod, {"spec", "nodeName"}));
    if (!is_of_workload(*pod, options_)) continue;
    // A pod that claims to be Ready on a node that is not tells of the past.
    if (client::is_pod_ready(*pod) && !client::is_deleting(*pod) && node && client::is_node_ready(*node)) ++health.healthy;
  }
  return health;
}

bool ClusterView::is_controller_restarting() const {
  const auto restarts = [this](const ObjectPointer& pod) {
    if (layer_of(*pod, options_) != "controllers" || client::is_pod_ready(*pod) || client::is_deleting(*pod) || client::is_pod_finished(*pod)) return false;
    const std::string node_name = text_at(*pod, {"spec", "nodeName"});
    if (node_name.empty()) return client::condition_status(*pod, "PodScheduled") != "False";
    const ObjectPointer node = node_informer_.store().find(node_name);
    return node && client::is_node_ready(*node);
  };
  const auto pods = pod_informer_.store().in_namespace("kube-system");
  return std::any_of(pods.begin(), pods.end(), restarts);
}

bool ClusterView::is_worker(const std::string& node) const {
  const auto& hollow = assets_.plan.hollow.names;
  if (std::find(hollow.begin(), hollow.end(), node) != hollow.end()) return false;
  if (!assets_.api_aliases.empty() && (node.starts_with("control-plane-") || node.starts_with("etcd-"))) return false;  // a move may have added it just now
  return std::ranges::none_of(slots_, [&node](const std::string& slot) { return client::machines::generation_in(slot, node).has_value(); });
}

std::vector<std::string> ClusterView::worker_names() const {
  std::vector<std::string> names;
  for (const auto& [name, node] : node_informer_.store().objects()) {
    if (is_worker(name)) names.push_back(name);
  }
  return names;
}

std::vector<std::string> ClusterView::nodes_with_workload() const {
  std::set<std::string> names;
  for (const ObjectPointer& pod : pod_informer_.store().in_namespace(options_.workload_namespace)) {
    if (client::is_pod_ready(*pod) && !is_client_pod(*pod)) names.insert(text_at(*pod, {"spec", "nodeName"}));
  }
  return std::vector<std::string>(names.begin(), names.end());
}

std::string ClusterView::leading_node(const std::string& lease) const {
  const ObjectPointer found = lease_informer_.store().find("kube-system", lease);
  if (!found) return lease == cluster::own_controller().program ? node_running(lease) : "";
  const std::string holder = text_at(*found, {"spec", "holderIdentity"});
  const std::string name = holder.substr(0, holder.find('_'));
  const ObjectPointer pod = pod_informer_.store().find("kube-system", name);
  return pod ? text_at(*pod, {"spec", "nodeName"}) : name;
}

std::string ClusterView::node_running(const std::string& app) const {
  for (const ObjectPointer& pod : pod_informer_.store().in_namespace("kube-system")) {
    if (text_at(client::labels_of(*pod), {"app"}) == app && client::is_pod_ready(*pod)) return text_at(*pod, {"spec", "nodeName"});
  }
  return "";
}

Duration ClusterView::unrenewed_for(const std::string& lease) const {
  const auto renewed = leases_renewed_.find(lease);
  return renewed == leases_renewed_.end() ? Duration::zero() : runtime_.now() - renewed->second;
}

std::string ClusterView::node_address(const std::string& node) const {
  const ObjectPointer found = node_informer_.store().find(node);
  if (!found) return "";
  for (const Json& address : runtime::list_at(*found, {"status", "addresses"})) {
    if (text_at(address, {"type"}) == "InternalIP") return text_at(address, {"address"});
  }
  return "";
}

std::int64_t ClusterView::newest_revision() const {
  std::int64_t newest = 0;
  for (const client::Informer* informer : {&node_informer_, &pod_informer_, &lease_informer_, &event_informer_}) {
    newest = std::max<std::int64_t>(newest, std::atoll(informer->resource_version().c_str()));
  }
  return newest;
}

std::vector<workload::ScrapeTarget> ClusterView::scrape_targets() const {
  std::vector<workload::ScrapeTarget> targets;
  for (const ObjectPointer& pod : pod_informer_.store().in_namespace("kube-system")) {
    const cluster::Addon* controller = cluster::find_addon(text_at(client::labels_of(*pod), {"app"}));
    if (controller == nullptr || controller->metrics_port == 0 || !client::is_pod_ready(*pod)) continue;
    workload::ScrapeTarget target;
    target.job = controller->program;
    target.pod = client::name_of(*pod);
    target.node_address = text_at(*pod, {"status", "hostIP"});
    target.at = runtime::Endpoint{text_at(*pod, {"status", "podIP"}), controller->metrics_port};
    targets.push_back(std::move(target));
  }
  for (const cluster::NodePlan* node : assets_.plan.etcd_nodes()) {
    workload::ScrapeTarget target;
    target.job = "etcd";
    target.at = runtime::Endpoint{node->address, etcd_metrics_port};
    targets.push_back(std::move(target));
  }
  return targets;
}

}  // namespace skidpad::scenario
