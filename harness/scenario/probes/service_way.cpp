#include "harness/scenario/probes/service_way.hpp"

#include "harness/scenario/running/client_pod.hpp"
#include "harness/scenario/probes/probe_checks.hpp"

namespace skidpad::scenario::probes {

using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

namespace {

constexpr char service_name_label[] = "kubernetes.io/service-name";

client::InformerOptions only(const std::string& namespace_name, std::string client::InformerOptions::* selector, std::string text) {
  client::InformerOptions options = eagerly_in(namespace_name);
  options.*selector = std::move(text);
  return options;
}

std::uint16_t port_at(const Json& port, std::string_view key) { return static_cast<std::uint16_t>(integer_at(port, {key})); }

/// 0 if the slice does not serve that port of the Service.
std::uint16_t target_port(const Json& slice, const Json& port) {
  const Json& ports = list_at(slice, {"ports"});
  for (const Json& target : ports) {
    if (text_at(target, {"name"}) == text_at(port, {"name"})) return port_at(target, "port");
  }
  return ports.empty() ? port_at(port, "targetPort") : 0;
}

}  // namespace

ServiceWay::ServiceWay(Setting setting, client::NamespacedName service, std::string port)
    : setting_(setting),
      service_(std::move(service)),
      port_(std::move(port)),
      services_(*setting.run.admin, client::types::services,
                only(service_.namespace_name, &client::InformerOptions::field_selector, "metadata.name=" + service_.name)),
      slices_(
          *setting.run.admin, client::types::endpoint_slices,
          only(service_.namespace_name, &client::InformerOptions::label_selector, std::string(service_name_label) + "=" + service_.name)) {
  RunContext& run = setting.run;
  for (const cluster::NodePlan* node : safest_nodes_first(run.assets.plan, run.plan.scenario.blast_radius)) {
    if (run.driver.existing() == nullptr || !run.driver.existing()->nodes_without_access.contains(node->name)) {
      nodes_.push_back(node->address);
    }
  }
  for (client::Informer* informer : {&services_, &slices_}) {
    informer->add_handler(client::on_any_change([this](const client::ObjectPointer&) { mirror_due_.set(); }));
    run.tasks.spawn(title(), informer->run());
  }
}

const Json& ServiceWay::spec() const {
  static const Json none;
  const client::ObjectPointer service = services_.store().find(service_.namespace_name, service_.name);
  return service ? runtime::find(*service, {"spec"}) : none;
}

Result<Json> ServiceWay::find_port() const {
  if (spec().is_null()) return setting_.blame(ErrorCode::not_found, "service", title() + " does not exist");
  if (text_at(spec(), {"type"}) == "ExternalName") {
    return setting_.blame(ErrorCode::invalid, "service", title() + " is only another name for a host; expected that host instead");
  }
  const Json& ports = list_at(spec(), {"ports"});
  // The Service is headless.
  if (const std::uint16_t number = probe_port_number(setting_.probe); ports.empty() && number != 0) {
    return Json{{"port", number}, {"targetPort", number}};
  }
  std::string known;
  for (const Json& port : ports) {
    if (text_at(port, {"protocol"}, "TCP") != "TCP") continue;
    const std::string name = text_at(port, {"name"}), number = std::to_string(port_at(port, "port"));
    if (port_.empty() ? ports.size() == 1 : port_ == name || port_ == number) return port;
    known += (known.empty() ? "" : ", ") + number + (name.empty() ? "" : " (" + name + ")");
  }
  if (known.empty()) return setting_.blame(ErrorCode::invalid, "port", title() + " has no TCP port; expected a Service with one");
  return setting_.blame(ErrorCode::invalid, "port",
                        title() + (port_.empty() ? " has several ports" : " has no TCP port " + port_) + "; expected one of " + known);
}

/// As in kube-proxy: the ready endpoints, or else those that still serve while they terminate.
std::vector<ServiceWay::Backend> ServiceWay::backends() const {
  const auto port = find_port();
  if (!port) return {};
  std::set<Backend> ready, serving;
  for (const auto& [key, slice] : slices_.store().objects()) {
    const std::uint16_t target = target_port(*slice, port.value());
    if (target == 0 || text_at(*slice, {"addressType"}) != "IPv4") continue;
    for (const Json& endpoint : list_at(*slice, {"endpoints"})) {
      const std::string pod = text_at(endpoint, {"targetRef", "kind"}) == "Pod"
                                  ? client::make_key(service_.namespace_name, text_at(endpoint, {"targetRef", "name"}))
                                  : "";
      for (const Json& address : list_at(endpoint, {"addresses"})) {
        const Backend backend{{text_at(address, {}), target}, pod};
        if (runtime::bool_at(endpoint, {"conditions", "ready"}, true)) ready.insert(backend);
        else if (runtime::bool_at(endpoint, {"conditions", "serving"})) serving.insert(backend);
      }
    }
  }
  const std::set<Backend>& chosen = ready.empty() ? serving : ready;
  return {chosen.begin(), chosen.end()};
}

Result<Json> ServiceWay::served_port() const {
  if (!services_.has_synced() || !slices_.has_synced()) {
    return Error(ErrorCode::unavailable, title() + " and its EndpointSlices could not be listed yet");
  }
  TRY(Json port, find_port());
  const std::vector<Backend> all = backends();
  if (all.empty()) return Error(ErrorCode::unavailable, title() + " has no ready endpoint");
  for (const Backend& backend : all) {
    const client::ObjectPointer pod = setting_.run.view->pod_informer().store().find(backend.pod);
    if (!pod) continue;
    TRY(require_real_program(setting_, *pod, backend.at.port));
  }
  return port;
}

Result<Route> ServiceWay::to_endpoint() {
  TRY(served_port());
  const std::vector<Backend> all = backends();
  const Backend& next = all[turn_++ % all.size()];
  if (next.pod.empty() && !is_pod_network_routed(setting_.run)) {
    return setting_.blame(ErrorCode::unsupported, "",
                          title() + " has an endpoint that is not a pod, and the API server forwards only to pods");
  }
  return route_to_pod(setting_.run, next.pod, next.at);
}

std::map<std::string, Route> ServiceWay::to_each_pod() const {
  std::map<std::string, Route> routes;
  for (const Backend& backend : backends()) {
    if (!backend.pod.empty()) routes[backend.pod] = route_to_pod(setting_.run, backend.pod, backend.at);
  }
  return routes;
}

Result<Route> ServiceWay::from_pod() const {
  TRY(const Json port, served_port());
  for (const client::ObjectPointer& pod : setting_.run.view->pod_informer().store().in_namespace(setting_.run.plan.workload_namespace)) {
    if (!client::name_of(*pod).starts_with(client_pod_name) || !client::is_pod_ready(*pod)) continue;
    Route route = route_to_pod(setting_.run, client::key_of(*pod), {text_at(*pod, {"status", "podIP"}), client_pod_tunnel_port});
    route.beyond = runtime::Endpoint{host(), text_at(spec(), {"clusterIP"}) == "None" ? backends().front().at.port : port_at(port, "port")};
    return route;
  }
  return Error(ErrorCode::unavailable, std::string("the pod ") + client_pod_name + ", which sends the requests, is not Ready");
}

Task<Result<Route>> ServiceWay::through_node() {
  CO_TRY(const Json port, served_port());
  const std::uint16_t own_port = text_at(spec(), {"externalTrafficPolicy"}) == "Local" ? 0 : port_at(port, "nodePort");
  const bool may_mirror = is_pod_network_routed(setting_.run) || setting_.run.driver.name() == "kind";
  if (nodes_.empty() || (own_port == 0 && !may_mirror)) co_return to_endpoint();
  if (own_port == 0 && mirror_port_ == 0) {
    CO_TRY(co_await create_mirror());
  }
  if (!std::exchange(is_confirmed_, false)) {
    mirror_due_.set();  // a restore of etcd may have reverted the mirror
    co_await leave_broken_node();
  }
  co_return Route{.first = {nodes_.front(), own_port != 0 ? own_port : mirror_port_}};
}

Task<void> ServiceWay::leave_broken_node() {
  const std::string node = nodes_.front();
  const bool is_healthy = co_await workload::is_kube_proxy_healthy(setting_.run.runtime, node, setting_.timeout() / 3);
  if (!is_healthy && nodes_.front() == node) std::rotate(nodes_.begin(), nodes_.begin() + 1, nodes_.end());
}

/// Puts the mirror in a namespace where the scenario's own checks do not count it, and where it is removed with the run.
Json ServiceWay::mirror_metadata() const {
  const RunContext& run = setting_.run;
  return {{"name", "skidpad-probe-" + std::to_string(setting_.index)},
          {"namespace", run.driver.existing() != nullptr ? run.plan.workload_namespace : "kube-system"}};
}

Task<Result<void>> ServiceWay::create_mirror() {
  const Json mirror = {{"apiVersion", "v1"},
                       {"kind", "Service"},
                       {"metadata", mirror_metadata()},
                       {"spec", {{"type", "NodePort"}, {"ports", Json::array({{{"name", "probed"}, {"port", 80}}})}}}};
  client::KubernetesClient& api = *setting_.run.admin;
  auto created = co_await api.create(client::types::services, mirror);
  if (!created && created.error().code == ErrorCode::already_exists) {
    created = co_await api.get(client::types::services, client::namespace_of(mirror), client::name_of(mirror));
  }
  if (!created) co_return wrap(created.error(), "creating a node port for " + title());
  mirror_port_ = port_at(created.value()["spec"]["ports"][0], "nodePort");
  setting_.run.tasks.spawn("mirror of " + title(), keep_mirror());
  co_return runtime::success();
}

Json ServiceWay::mirrored_slice() const {
  constexpr std::size_t endpoints_max = 1000;  // of one slice
  Json slice = {{"apiVersion", "discovery.k8s.io/v1"},
                {"kind", "EndpointSlice"},
                {"metadata", mirror_metadata()},
                {"addressType", "IPv4"},
                {"endpoints", Json::array()}};
  slice["metadata"]["labels"] = {{service_name_label, text_at(mirror_metadata(), {"name"})},
                                 {"endpointslice.kubernetes.io/managed-by", "skidpad.dev"}};
  const std::vector<Backend> all = backends();
  if (!all.empty()) slice["ports"] = Json::array({{{"name", "probed"}, {"port", all.front().at.port}}});
  for (const Backend& backend : all) {
    if (backend.at.port == all.front().at.port && slice["endpoints"].size() < endpoints_max) {
      slice["endpoints"].push_back({{"addresses", Json::array({backend.at.address})}, {"conditions", {{"ready", true}}}});
    }
  }
  return slice;
}

Task<void> ServiceWay::keep_mirror() {
  client::KubernetesClient& api = *setting_.run.admin;
  for (;;) {
    mirror_due_.reset();
    const Json slice = mirrored_slice();
    auto written = co_await api.patch(client::types::endpoint_slices, client::namespace_of(slice), client::name_of(slice),
                                      client::PatchType::merge, slice);
    if (!written && written.error().code == ErrorCode::not_found) written = co_await api.create(client::types::endpoint_slices, slice);
    if (written) co_await mirror_due_.wait();
    else co_await api.runtime().sleep_for(std::chrono::milliseconds(500));
  }
}

}  // namespace skidpad::scenario::probes
