#include "controllers/checkpointer/observer.hpp"

#include "controllers/checkpointer/shared_port.hpp"
#include "harness/client/kubernetes/version_number.hpp"

namespace skidpad::controllers::checkpointer {

using runtime::ErrorCode;
using runtime::Task;

namespace {

runtime::HttpClientOptions kubelet_options(const client::KubernetesClient& client, const Settings& settings) {
  runtime::HttpClientOptions options;
  runtime::Endpoint endpoint;
  endpoint.address = settings.node_address;
  endpoint.port = static_cast<std::uint16_t>(settings.kubelet_port);
  options.servers.push_back(endpoint);
  runtime::TlsClientOptions tls;
  tls.insecure = true;  // kubelets sign their own serving certificates; who asks is what matters, and that is ours
  tls.certificate_pem = client.config().certificate_pem;
  tls.key_pem = client.config().key_pem;
  options.tls = std::move(tls);
  options.connect_timeout = options.request_timeout = settings.runtime_request_timeout;
  return options;
}

}  // namespace

Observer::Observer(runtime::Runtime& runtime, client::KubernetesClient& client, const Settings& settings)
    : runtime_(runtime), client_(client), settings_(settings), kubelet_(runtime, kubelet_options(client, settings)) {}

void Observer::remember(const std::map<std::string, Stored>& checkpoints) {
  for (const auto& [key, checkpoint] : checkpoints) trusted_parents_.emplace(key, nullptr);
}

void Observer::remember(NewestAnswer newest) {
  newest_ = newest;
  knows_newest_ = true;
}

Task<Look> Observer::look() {
  Look look;
  // At once: without an API server the kubelet cannot say who may see its pods, and both are waited for in vain.
  runtime::StopState& stop = co_await runtime::CurrentStop();
  runtime::TaskGroup asked(stop);
  asked.spawn("api", ask_api(look));
  asked.spawn("kubelet", ask_kubelet(look));
  co_await asked.join();
  // Last, so that what decides is newest.
  auto running = running_pods(runtime_, settings_.state_directory(), known_states_);
  look.runtime_known = running.has_value();
  if (running) look.running = std::move(running.value());
  else runtime_.log().warning("runtime_not_read", {{"error", running.error().message}});
  co_return look;
}

Task<void> Observer::ask_api(Look& look) {
  client::ListOptions here;
  here.field_selector = "spec.nodeName=" + settings_.node_name;
  auto listed = co_await client_.list_all(client::types::pods, std::move(here));
  if (!listed) {
    client_.reconnect();  // behind the balancer there may be one that serves
    look.doubt = listed.error().message;
    look.api_parents = trusted_parents_;
    co_return;
  }
  look.api_available = true;
  for (const auto& pod : listed.value().items) {
    if (is_parent(*pod)) look.api_parents[client::key_of(*pod)] = pod;
  }
  const std::uint64_t version = client::version_number(listed.value().resource_version);
  if (version < newest_.version && !co_await was_set_back()) {
    look.doubt = "the answer is older than one before";
  } else if (!knows_newest_ && std::ranges::any_of(trusted_parents_, [&](const auto& parent) { return !look.api_parents.contains(parent.first); })) {
    look.doubt = "the answer lacks a pod, and how recent the one before was cannot be read from the disk";
  } else if (look.api_parents.empty() && !trusted_parents_.empty() && !co_await node_is_known()) {
    look.doubt = "the answer is suddenly empty, and does not know this node either";
  }
  look.fresh = look.doubt.empty();
  if (look.fresh) {
    remember(NewestAnswer{version, runtime_.wall_now()});
    trusted_parents_ = look.api_parents;
  } else {
    for (const auto& [key, pod] : trusted_parents_) look.api_parents.emplace(key, pod);
  }
}

/// After a restore from a snapshot all versions are lower. That it was one, and no look into the past, this node's own heartbeat shows: in
/// one world nothing that is written later has a lower version.
Task<bool> Observer::was_set_back() {
  auto node = co_await client_.get(client::types::nodes, "", settings_.node_name);
  if (!node) co_return false;
  const auto heartbeat = client::time_at(client::condition_of(node.value(), "Ready"), {"lastHeartbeatTime"});
  co_return heartbeat && *heartbeat > newest_.seen && client::version_number(client::resource_version_of(node.value())) < newest_.version;
}

/// An API server that has lost its world has also lost the Node that this kubelet keeps registered.
Task<bool> Observer::node_is_known() {
  auto node = co_await client_.get(client::types::nodes, "", settings_.node_name);
  if (!node) co_return false;
  for (const auto& [key, pod] : trusted_parents_) {
    const bool absent = co_await confirmed_absent(key);
    if (!absent) co_return false;
  }
  co_return true;
}

Task<bool> Observer::confirmed_absent(std::string key) {
  const client::NamespacedName name = client::split_key(key);
  auto pod = co_await client_.get(client::types::pods, name.namespace_name, name.name);
  if (pod) co_return !is_parent(pod.value()) || runtime::text_at(pod.value(), {"spec", "nodeName"}) != settings_.node_name;
  co_return pod.error().code == ErrorCode::not_found && pod.error().http_status == 404;
}

Task<bool> Observer::confirmed_present(std::string key) {
  const client::NamespacedName name = client::split_key(key);
  const auto pod = co_await client_.get(client::types::pods, name.namespace_name, name.name);
  co_return pod.has_value();
}

Task<bool> Observer::is_served_elsewhere(std::string namespace_name, std::uint16_t port) {
  client::ListOptions elsewhere;
  elsewhere.namespace_name = std::move(namespace_name);
  elsewhere.field_selector = "spec.nodeName!=" + settings_.node_name;
  const auto listed = co_await client_.list_all(client::types::pods, std::move(elsewhere));
  const auto serves = [port](const client::ObjectPointer& pod) {
    return is_parent(*pod) && shared_port(*pod) == port && !client::is_deleting(*pod) && client::is_pod_ready(*pod);
  };
  co_return listed && std::any_of(listed.value().items.begin(), listed.value().items.end(), serves);
}

Task<void> Observer::ask_kubelet(Look& look) {
  runtime::HttpRequest request;
  request.target = "/pods";
  auto answer = co_await kubelet_.request(std::move(request));
  if (answer && answer.value().status == 200) {
    if (answer.value().body == kubelet_answer_) {  // as nearly always
      look.local_parents = kubelet_parents_;
      co_return;
    }
    const auto list = runtime::parse_json(answer.value().body);
    if (list) {
      kubelet_answer_ = std::move(answer.value().body);
      kubelet_parents_.clear();
      for (const Json& pod : runtime::list_at(list.value(), {"items"})) {
        if (is_parent(pod)) kubelet_parents_[client::key_of(pod)] = std::make_shared<const Json>(pod);
      }
    }
  } else {
    // Without an API server the kubelet cannot ask who may see its pods.
    runtime_.log().debug("kubelet_not_read", {{"error", answer ? std::to_string(answer.value().status) : answer.error().message}});
  }
  look.local_parents = kubelet_parents_;
}

}  // namespace skidpad::controllers::checkpointer
