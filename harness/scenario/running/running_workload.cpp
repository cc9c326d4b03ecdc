#include "harness/scenario/running/running_workload.hpp"

#include "harness/cluster/cluster_maker.hpp"
#include "harness/scenario/running/client_pod.hpp"
#include "harness/scenario/planning/fit_to_access.hpp"
#include "harness/scenario/running/pod_security.hpp"
#include "harness/scenario/probes/probe_checks.hpp"
#include "harness/scenario/running/run_context.hpp"
#include "harness/scenario/words.hpp"
#include "harness/scenario/planning/workload_objects.hpp"
#include "harness/workload/api_proxy.hpp"
#include "harness/workload/etcd_registers.hpp"

namespace skidpad::scenario {

using runtime::ErrorCode;
using runtime::Result;
using runtime::success;
using namespace std::chrono_literals;

namespace {

Task<Result<void>> read_once(client::KubernetesClient& api) {
  auto read = co_await api.get(client::types::namespaces, "", "default");
  if (!read) co_return read.error();
  co_return success();
}

Task<Result<void>> write_once(client::KubernetesClient& api, std::string namespace_name) {
  Json object;
  object["apiVersion"] = "v1";
  object["kind"] = "ConfigMap";
  object["metadata"] = {{"name", "skidpad-probe"}, {"namespace", namespace_name}};
  object["data"]["at"] = std::to_string(api.runtime().now().time_since_epoch().count());
  auto written = co_await api.update(client::types::config_maps, object);
  if (!written && written.error().code == ErrorCode::not_found) written = co_await api.create(client::types::config_maps, object);
  if (!written) co_return written.error();
  co_return success();
}

bool goes_through_api(const RunPlan& plan) { return plan.options.existing && has_only_api(*plan.options.existing); }

/// If the API's proxy does not work, probes would report an outage that the cluster's users do not have.
Task<void> require_answer_through_api(runtime::Runtime& runtime, workload::Question question, Instant due) {
  for (;;) {
    const auto answer = co_await question();
    if (answer) co_return;
    if (runtime.now() >= due || answer.error().code == ErrorCode::forbidden) throw RunAborted{"error", "the workload does not answer through the API server's proxy, and no fault was made: " + answer.error().message};
    co_await runtime.sleep_for(200ms);
  }
}

std::string told(Origin from) { return from == Origin::pod ? ", from a pod" : ""; }

/// Gives the pods a volume in which a fault outlasts their containers.
void let_ailments_survive(Json& object) {
  if (!object["spec"].contains("template")) return;
  Json& pod = object["spec"]["template"]["spec"];
  pod["volumes"].push_back({{"name", "ailments"}, {"emptyDir", Json::object()}});
  pod["containers"][0]["volumeMounts"].push_back({{"name", "ailments"}, {"mountPath", "/ailments"}});
  pod["containers"][0]["args"].push_back("--ailments-file=/ailments/kept.json");
}

}  // namespace

RunningWorkload::RunningWorkload(runtime::Runtime& runtime, history::Recorder& recorder, Instant start, const RunPlan& plan, const cluster::ClusterAssets& assets,
                                 client::KubernetesClient& admin, const runtime::Random& random, runtime::StopState& stop)
    : runtime_(runtime), recorder_(recorder), start_(start), plan_(plan), assets_(assets), admin_(admin), random_(random), tasks_(stop), traffic_group_(stop) {}

Task<Result<void>> RunningWorkload::create() {
  std::vector<Json> objects = workload_objects(plan_.scenario.workload, plan_.timers, plan_.workload_namespace, plan_.workload_image, plan_.workload_cpu_milli);
  if (std::ranges::any_of(plan_.scenario.faults, [](const Fault& fault) { return fault.settings.flag("survives_restart"); })) std::ranges::for_each(objects, let_ailments_survive);
  if (const auto arguments = client_pod_arguments(plan_.scenario); !arguments.empty()) {
    const std::string& node = safest_nodes_first(assets_.plan, plan_.scenario.blast_radius).front()->name;
    for (Json& object : client_pod_objects(arguments, node, plan_.timers, plan_.workload_namespace, plan_.workload_image)) objects.push_back(std::move(object));
  }
  for (Json& object : objects) {
    auto type = cluster::type_of(object);
    ASSERT(type.has_value());
    if (plan_.options.existing && type.value() == client::types::deployments) object = co_await admissible_deployment(admin_, object);
    if (goes_through_api(plan_) && type.value() == client::types::services) object["spec"]["type"] = "ClusterIP";
    auto created = co_await admin_.create(type.value(), object);
    if (!created) co_return created.error();
    if (type.value() == client::types::services) {
      node_ports_[client::name_of(created.value())] = static_cast<std::uint16_t>(runtime::integer_at(created.value()["spec"]["ports"][0], {"nodePort"}));
    }
  }
  co_return success();
}

Task<void> RunningWorkload::start(std::function<client::EtcdClientOptions()> etcd) {
  for (const auto& [service, port] : node_ports_) co_await wait_until_served(way_to(service, "/readyz", Origin::outside));
  for (const std::string& service : services_asked_from_pod(plan_.scenario)) co_await wait_until_served(way_to(service, "/readyz", Origin::pod));
  const auto& all_traffic = plan_.scenario.workload.traffic;
  for (std::size_t index = 0; index < all_traffic.size(); ++index) co_await start_traffic(all_traffic[index], index, etcd);
  for (const Probe& probe : plan_.scenario.probes) {
    if (is_basic(plan_.scenario, probe)) start_probe(probe);
  }
}

Task<Result<void>> RunningWorkload::renew_after_snapshot() {
  for (const WorkloadDeployment& deployment : plan_.scenario.workload.deployments) {
    if (!deployment.renewed_after_snapshot) continue;
    Json patch;  // as `kubectl rollout restart` does
    patch["spec"]["template"]["metadata"]["annotations"]["kubectl.kubernetes.io/restartedAt"] = runtime::format_rfc3339(runtime_.wall_now());
    auto renewed = co_await admin_.patch(deployment.stateful ? client::types::stateful_sets : client::types::deployments, plan_.workload_namespace, deployment.name, client::PatchType::strategic, std::move(patch));
    if (!renewed) co_return renewed.error();
  }
  co_return success();
}

std::int64_t RunningWorkload::revision_max() const {
  std::int64_t highest = 0;
  for (const auto& traffic : traffic_) highest = std::max(highest, traffic->revision_max());
  return highest;
}

Task<void> RunningWorkload::audit(Instant due) {
  traffic_group_.request_stop();
  co_await traffic_group_.join();
  for (const auto& traffic : traffic_) co_await traffic->audit(due);
  for (const auto& [traffic, watch] : watches_) co_await watch->finish(traffic->revision_max(), due);
}

/// The Service on every node, first on those that no fault may touch: what its users miss is then the workload, not their way in.
std::vector<runtime::Endpoint> RunningWorkload::service_entries(const std::string& service) const {
  std::vector<runtime::Endpoint> entries;
  for (const cluster::NodePlan* node : safest_nodes_first(assets_.plan, plan_.scenario.blast_radius)) {
    if (!plan_.options.existing || !plan_.options.existing->nodes_without_access.contains(node->name)) entries.push_back(runtime::Endpoint{node->address, node_ports_.at(service)});
  }
  for (const std::string& alias : assets_.api_aliases) entries.push_back(runtime::Endpoint{alias, node_ports_.at(service)});
  return entries;
}

RunningWorkload::Way RunningWorkload::way_to(const std::string& service, const std::string& path, Origin from) const {
  if (goes_through_api(plan_)) {  // no entries, and a path of the API
    if (from == Origin::outside) return {{}, workload::proxy_path_of_service(plan_.workload_namespace, service) + path};
    return way_to(client_pod_name, path_via_client_pod(service, path), Origin::outside);
  }
  if (from == Origin::outside) return {service_entries(service), path};
  return {{service_entries(client_pod_name).front()}, path_via_client_pod(service, path)};
}

/// Each node learns at its own pace of a Service's pods, a moment after they are Ready. One that never answers is for the probes to tell.
Task<void> RunningWorkload::wait_until_served(Way way) {
  // A cluster that was there may still get over an earlier run.
  const Instant due = runtime_.now() + (plan_.options.existing ? Duration(1min) : Duration(10s));
  if (goes_through_api(plan_)) co_await require_answer_through_api(runtime_, workload::make_proxied_question(runtime_, assets_.admin, way.path), due);
  for (const runtime::Endpoint& entry : way.entries) {
    workload::HttpQuestion question(runtime_, {entry}, way.path, 1s);
    while (runtime_.now() < due) {
      auto answer = co_await question.ask();
      if (answer) break;
      co_await runtime_.sleep_for(20ms);
    }
  }
}

Task<void> RunningWorkload::start_traffic(const Traffic& traffic, std::size_t index, std::function<client::EtcdClientOptions()> etcd) {
  const Duration every = plan_.resolved(traffic.every);
  if (traffic.kind == TrafficKind::http) {
    for (std::uint32_t client = 0; client < traffic.clients; ++client) {
      workload::ProbeSchedule schedule;
      schedule.name = "traffic-" + *traffic.service + "-" + std::to_string(client);
      schedule.target = "Service/" + *traffic.service + told(traffic.from);
      schedule.interval = every;
      schedule.timeout = 2s;
      start_question(std::move(schedule), way_to(*traffic.service, "/echo", traffic.from));
    }
    co_return;
  }
  workload::RegisterTrafficOptions options;
  options.workload = std::string(to_word(traffic.kind)) + "-" + std::to_string(index);
  options.clients = traffic.clients;
  options.keys = traffic.keys;
  options.every = every;
  std::function<std::unique_ptr<workload::Registers>()> connect;
  if (traffic.kind == TrafficKind::etcd) {
    connect = [this, etcd] { return workload::make_etcd_registers(runtime_, etcd(), 5s); };
  } else if (traffic.kind == TrafficKind::api) {
    connect = [this] { return workload::make_api_registers(runtime_, assets_.admin, plan_.workload_namespace, 5s); };
  } else if (goes_through_api(plan_)) {
    connect = [this, way = way_to(*traffic.service, "", Origin::outside)] { return workload::make_proxied_registers(runtime_, assets_.admin, way.path, 5s); };
  } else {
    connect = [this, entries = service_entries(*traffic.service)] { return workload::make_http_registers(runtime_, entries, 5s); };
  }
  traffic_.push_back(std::make_unique<workload::RegisterTraffic>(runtime_, recorder_, start_, random_.split(options.workload), options, std::move(connect)));
  co_await traffic_.back()->prepare(runtime_.now() + 1min);
  if (traffic.watchers > 0) {
    workload::WatchTrafficOptions watch;
    watch.workload = options.workload;
    watch.watchers = traffic.watchers;
    const auto watched = [&](std::size_t watcher) { return watched_by(traffic, watcher, etcd); };
    watches_.emplace_back(traffic_.back().get(), std::make_unique<workload::WatchTraffic>(runtime_, recorder_, start_, std::move(watch), watched));
    tasks_.spawn(options.workload + "-watch", watches_.back().second->run());
  }
  traffic_group_.spawn(options.workload, traffic_.back()->run());
}

/// Watchers of etcd begin with one member each.
std::unique_ptr<workload::Watched> RunningWorkload::watched_by(const Traffic& traffic, std::size_t watcher, const std::function<client::EtcdClientOptions()>& etcd) const {
  if (traffic.kind == TrafficKind::api) return workload::make_watched_config_maps(runtime_, assets_.admin, plan_.workload_namespace, 10 * plan_.resolved(traffic.every) + 5s);
  client::EtcdClientOptions options = etcd();
  options.watch_probe_interval = 2s;
  options.watch_probe_timeout = 2s;
  const auto first = static_cast<std::ptrdiff_t>(watcher % options.endpoints.size());
  std::rotate(options.endpoints.begin(), options.endpoints.begin() + first, options.endpoints.end());
  return workload::make_watched_etcd(runtime_, std::move(options));
}

void RunningWorkload::start_question(workload::ProbeSchedule schedule, Way way) {
  if (goes_through_api(plan_)) return tasks_.spawn(schedule.name, workload::probe(runtime_, recorder_, start_, schedule, tally_, workload::make_proxied_question(runtime_, assets_.admin, std::move(way.path))));
  questions_.push_back(std::make_unique<workload::HttpQuestion>(runtime_, std::move(way.entries), std::move(way.path), schedule.timeout));
  workload::HttpQuestion& question = *questions_.back();
  tasks_.spawn(schedule.name, workload::probe(runtime_, recorder_, start_, std::move(schedule), tally_, [&question] { return question.ask(); }));
}

void RunningWorkload::start_probe(const Probe& probe) {
  workload::ProbeSchedule schedule;
  schedule.name = probe.name;
  schedule.interval = plan_.resolved(probe.interval);
  schedule.timeout = plan_.resolved(probe.timeout);
  if (probe.kind == ProbeKind::http) {
    schedule.target = "Service/" + *probe.service + probe.path + told(probe.from);
    start_question(std::move(schedule), way_to(*probe.service, probe.path, probe.from));
    return;
  }
  client::ClientOptions options;
  options.user_agent = "skidpad-probe";
  options.request_timeout = schedule.timeout * 9 / 10;  // before the probe is given up: only then does the client turn to another server
  options.connect_timeout = schedule.timeout / 3;
  api_probes_.push_back(std::make_unique<client::KubernetesClient>(runtime_, assets_.admin, options));
  client::KubernetesClient& api = *api_probes_.back();
  schedule.target = probe.kind == ProbeKind::api_read ? "Namespace/default" : "ConfigMap/" + plan_.workload_namespace + "/skidpad-probe";
  const bool writes = probe.kind == ProbeKind::api_write;
  tasks_.spawn(schedule.name, workload::probe(runtime_, recorder_, start_, schedule, tally_, [this, &api, writes] { return writes ? write_once(api, plan_.workload_namespace) : read_once(api); }));
}

}  // namespace skidpad::scenario
