#include "fakes/kube_proxy/kube_proxy.hpp"

#include "harness/client/machines/configuration.hpp"
#include "harness/client/machines/machine_provider_client.hpp"
#include "harness/client/process_metrics.hpp"
#include "harness/client/rate_limit.hpp"
#include "harness/runtime/flags.hpp"
#include "harness/runtime/release.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/runtime/yaml.hpp"

namespace skidpad::fakes::kube_proxy {

using runtime::HttpRequest;
using runtime::HttpResponder;
using runtime::HttpResponse;
using runtime::Runtime;
using runtime::Task;
using runtime::text_at;
using namespace std::chrono_literals;

namespace {

constexpr runtime::Duration settle_time = 5ms;     // one rollout step changes several objects at once
constexpr std::int64_t sync_burst = 2;             // as the iptables proxier of 1.33
constexpr runtime::Duration find_interval_min = 5s;
constexpr runtime::Duration find_interval_max = 2min;

Endpoint read_endpoint(const std::string& flag, const std::string& text) {
  auto endpoint = runtime::parse_endpoint(text);
  if (!endpoint || endpoint.value().port == 0) throw UsageError("--" + flag + ": \"" + text + "\": expected ADDRESS:PORT");
  return endpoint.value();
}

void read_configuration(Runtime& runtime, const std::string& path, KubeProxyOptions& options) {
  const auto text = runtime.disk().read(path);
  if (!text) throw UsageError("--config: " + text.error().message);
  const auto parsed = runtime::parse_yaml(text.value());
  if (!parsed) throw UsageError(path + ": " + parsed.error().message);
  const Json& configuration = parsed.value();
  if (text_at(configuration, {"kind"}) != "KubeProxyConfiguration") throw UsageError(path + ": kind: expected \"KubeProxyConfiguration\"");
  options.kubeconfig = text_at(configuration, {"clientConnection", "kubeconfig"}, options.kubeconfig);
  options.node_name = text_at(configuration, {"hostnameOverride"}, options.node_name);
  const std::string metrics = text_at(configuration, {"metricsBindAddress"});
  const std::string healthz = text_at(configuration, {"healthzBindAddress"});
  if (!metrics.empty()) options.metrics_address = metrics;
  if (!healthz.empty()) options.healthz_address = healthz;
}

constexpr const char* accepted_flags[] = {"cluster-cidr", "proxy-mode", "nodeport-addresses", "v", "feature-gates", "config-sync-period",
                                          "iptables-sync-period", "ipvs-scheduler", "masquerade-all",
                                          "conntrack-max-per-core", "conntrack-min", "conntrack-tcp-timeout-established", "oom-score-adj",
                                          "bind-address", "bind-address-hard-fail", "cleanup", "detect-local-mode", "logging-format",
                                          "kube-api-qps", "kube-api-burst", "kube-api-content-type", "profiling", "show-hidden-metrics-for-version"};

}  // namespace

void parse_balancer(const std::string& text, KubeProxyOptions& options) {
  if (text.empty()) return;
  const auto equal = text.find('=');
  if (equal == std::string::npos) throw UsageError("--apiserver-balancer: \"" + text + "\": expected LISTEN=SERVER,SERVER,...");
  options.balancer_at = read_endpoint("apiserver-balancer", text.substr(0, equal));
  options.apiservers.clear();
  std::size_t begin = equal + 1;
  while (begin <= text.size()) {
    const auto end = std::min(text.find(',', begin), text.size());
    options.apiservers.push_back(read_endpoint("apiserver-balancer", text.substr(begin, end - begin)));
    begin = end + 1;
  }
}

bool parse_options(Runtime& runtime, const std::vector<std::string>& arguments, KubeProxyOptions& options) {
  std::string config_path;
  for (int pass = 0; pass < 2; ++pass) {
    std::string balancer;
    runtime::Flags flags("kube-proxy", "The node-local balancer and name server of skidpad.");
    flags.add("config", config_path, "KubeProxyConfiguration file");
    flags.add("kubeconfig", options.kubeconfig);
    flags.add("hostname-override", options.node_name);
    flags.add("metrics-bind-address", options.metrics_address);
    flags.add("healthz-bind-address", options.healthz_address);
    flags.add("iptables-min-sync-period", options.min_sync_period, "changes of endpoints take effect no more often than this");
    // No commas are split here: the value is one text.
    flags.add("apiserver-balancer", balancer, "ours: LISTEN=SERVER,SERVER,...: one local address for all API servers");
    flags.add("machine-provider", options.machine_provider, "ours: HOST:PORT, asked where API servers are that do not answer: their machines may have other addresses");
    flags.add("apiserver-refresh", options.apiserver_refresh, "ours: ask the machine provider this often which API servers there are");
    flags.add("dns-address", options.dns_address, "ours: where to answer DNS for the cluster");
    flags.add("cluster-dns", options.cluster_dns, "ours: a cluster IP at which to serve DNS too, as well as at the node's address");
    flags.add("forward-dns", options.forward_dns, "ours: leave the answers to the Service with that cluster IP");
    flags.add("cluster-domain", options.cluster_domain, "ours: the DNS zone");
    flags.add("node-ip", options.node_ip, "ours: where node ports are; default the machine's own address");
    for (const char* flag : accepted_flags) flags.accept(flag, "there is no such thing here");
    if (!flags.parse(arguments)) return false;
    parse_balancer(balancer, options);
    if (pass > 0 || config_path.empty()) break;
    read_configuration(runtime, config_path, options);
  }
  if (options.node_name.empty()) options.node_name = runtime.host_name();
  if (options.node_ip.empty()) options.node_ip = runtime.network().own_address();
  if (options.kubeconfig.empty() && !options.balancer_at) throw UsageError("--kubeconfig or --apiserver-balancer: expected one of them");
  return true;
}

KubeProxy::KubeProxy(Runtime& runtime, client::KubernetesClient* client, KubeProxyOptions options)
    : runtime_(runtime),
      options_(std::move(options)),
      metrics_server_(runtime, [this](const HttpRequest& request, HttpResponder& responder) { return answer(request, responder); }),
      healthz_server_(runtime, [this](const HttpRequest& request, HttpResponder& responder) { return answer(request, responder); }) {
  if (client != nullptr) {
    services_ = std::make_unique<client::Informer>(*client, client::types::services);
    slices_ = std::make_unique<client::Informer>(*client, client::types::endpoint_slices);
    add_service_index(slices_->store());
    dns_ = std::make_unique<DnsServer>(runtime, *services_, *slices_, options_.cluster_domain);
  }
  if (options_.balancer_at) {
    ForwarderOptions forward;
    forward.at = *options_.balancer_at;
    balancer_ = std::make_unique<Forwarder>(runtime, forward);
    balancer_->set_endpoints(options_.apiservers);
  }
  metrics_.describe("kubeproxy_sync_proxy_rules_last_timestamp_seconds", "The last time proxy rules were successfully synced");
  metrics_.describe("kubeproxy_connections_total", "Connections forwarded.");
  metrics_.describe("kubeproxy_endpoint_failures_total", "Endpoints that did not answer a connection attempt.");
  client::add_process_metrics(metrics_, runtime_.disk());
  metrics_.add_collector([this](client::Metrics& now) {
    const ConnectionCounts balanced = balancer_ ? balancer_->counts() : ConnectionCounts();
    now.set("kubeproxy_connections_total", static_cast<double>(service_counts_.forwarded + balanced.forwarded));
    now.set("kubeproxy_endpoint_failures_total", static_cast<double>(service_counts_.failed + balanced.failed));
    now.set("kubeproxy_frontends", static_cast<double>(frontends_.size()));
    now.set("kubeproxy_sync_proxy_rules_total", static_cast<double>(sync_count_));
    now.set("kubeproxy_dns_questions_total", static_cast<double>(dns_ ? dns_->question_count() : 0));
  });
}

Task<void> KubeProxy::run() {
  runtime::TaskGroup tasks(co_await runtime::CurrentStop());
  if (balancer_) tasks.spawn("balancer", balancer_->run());
  if (balancer_ && !options_.machine_provider.empty()) tasks.spawn("moved_servers", options_.apiserver_refresh > runtime::Duration::zero() ? refresh_servers() : find_moved_servers());
  if (services_) {
    tasks.spawn("services", services_->run());
    tasks.spawn("slices", slices_->run());
    tasks.spawn("follow", follow());
    if (!options_.forward_dns) serve_dns(tasks);
    tasks.spawn("metrics", serve_http(options_.metrics_address, metrics_server_));
    tasks.spawn("healthz", serve_http(options_.healthz_address, healthz_server_));
  }
  co_await tasks.join();
}

/// One that has been silent from one look to the next may be elsewhere by now.
Task<void> KubeProxy::find_moved_servers() {
  const auto options = client::machines::provider_options(runtime_, options_.machine_provider, "");
  if (!options) throw UsageError("--machine-provider: " + options.error().message);
  client::machines::MachineProviderClient provider(runtime_, options.value());
  runtime::Duration wait = find_interval_min;
  for (std::set<Endpoint> silent;;) {
    co_await runtime_.sleep_for(wait);
    const std::set<Endpoint> before = std::exchange(silent, balancer_->chooser().failed());
    const bool still = std::any_of(silent.begin(), silent.end(), [&before](const Endpoint& server) { return before.contains(server); });
    // Whoever stays away for long is asked about less and less.
    wait = still && silent == before ? std::min<runtime::Duration>(2 * wait, find_interval_max) : find_interval_min;
    if (!still) continue;
    auto moved = co_await provider.moved();
    if (!moved || moved.value().empty()) continue;
    std::vector<Endpoint> servers = balancer_->chooser().endpoints();
    for (Endpoint& server : servers) {
      if (const auto found = moved.value().find(server.address); found != moved.value().end()) server.address = found->second;
    }
    if (servers == balancer_->chooser().endpoints()) continue;
    runtime_.log().info("api_servers_moved", {{"servers", servers.size()}});
    balancer_->set_endpoints(std::move(servers));
  }
}

/// Servers on standby are used when no other answers: whoever would put them back needs the API for that.
Task<void> KubeProxy::refresh_servers() {
  const auto options = client::machines::provider_options(runtime_, options_.machine_provider, "");
  if (!options) throw UsageError("--machine-provider: " + options.error().message);
  client::machines::MachineProviderClient provider(runtime_, options.value());
  client::machines::ConfigurationClient configuration(provider);
  for (;;) {
    if (const auto list = co_await configuration.api_servers()) {
      std::vector<Endpoint> servers;
      const auto add = [&](const std::string& address) { servers.push_back({address, options_.apiservers.front().port}); };
      std::ranges::for_each(list.value().serving, add);
      if (std::ranges::all_of(servers, [this](const Endpoint& server) { return balancer_->chooser().failed().contains(server); })) std::ranges::for_each(list.value().standby, add);
      if (!servers.empty()) balancer_->set_endpoints(std::move(servers));
    }
    co_await runtime_.sleep_for(options_.apiserver_refresh);
  }
}

Task<void> KubeProxy::follow() {
  const auto on_change = [this](const client::ObjectPointer&) { changed_.set(); };
  services_->add_handler(client::on_any_change(on_change));
  slices_->add_handler(client::on_any_change(on_change));
  co_await services_->synced().wait();
  co_await slices_->synced().wait();
  client::RateLimit syncs(options_.min_sync_period, sync_burst);
  while (true) {
    co_await runtime_.sleep_for(syncs.take(runtime_.now()));
    changed_.reset();
    apply();
    co_await changed_.wait();
    co_await runtime_.sleep_for(settle_time);
  }
}

ServiceTable KubeProxy::table_of(std::string_view protocol) const {
  ServiceTable table = make_service_table(services_->store(), slices_->store(), options_.node_ip, options_.node_name, protocol);
  if (!options_.forward_dns) return table;
  const std::vector<Endpoint> servers = table[Endpoint{options_.cluster_dns, 53}];
  for (const Endpoint& at : dns_addresses()) table[at] = servers;
  return table;
}

template <class Port, class... More>
void KubeProxy::update_ports(std::map<Endpoint, Port>& ports, ServiceTable table, More&... more) {
  for (auto port = ports.begin(); port != ports.end();) {
    if (table.contains(port->first)) {
      ++port;
      continue;
    }
    const std::string address = port->first.address;
    port = ports.erase(port);
    leave_address(address);
  }
  for (auto& [at, endpoints] : table) {
    const auto [port, is_new] = ports.try_emplace(at, runtime_, at, more...);
    if (is_new) use_address(at.address);
    port->second.set_endpoints(std::move(endpoints));
  }
}

void KubeProxy::apply() {
  update_ports(frontends_, table_of("TCP"), service_counts_);
  update_ports(datagram_frontends_, table_of("UDP"));
  if (balancer_) {
    auto servers = apiserver_endpoints(slices_->store());
    // An empty slice is more likely an API server that just began than a cluster without any.
    if (!servers.empty()) balancer_->set_endpoints(std::move(servers));
  }
  ++sync_count_;
  metrics_.set("kubeproxy_sync_proxy_rules_last_timestamp_seconds", std::chrono::duration<double>(runtime_.wall_now().time_since_epoch()).count());
}

void KubeProxy::use_address(const std::string& address) {
  if (addresses_[address]++ > 0 || address == options_.node_ip) return;
  const auto added = runtime_.network().add_local_address(address);
  if (!added && added.error().code != runtime::ErrorCode::already_exists) {
    runtime_.log().warning("address_not_added", {{"address", address}, {"error", added.error().message}});
  }
}

void KubeProxy::leave_address(const std::string& address) {
  const auto used = addresses_.find(address);
  ASSERT(used != addresses_.end() && used->second > 0);
  if (--used->second > 0) return;
  addresses_.erase(used);
  if (address != options_.node_ip) (void)runtime_.network().remove_local_address(address);
}

std::vector<Endpoint> KubeProxy::dns_addresses() const {
  const std::string& own = options_.dns_address;
  std::vector<Endpoint> all;
  if (!own.empty()) all.push_back(own.find(':') == std::string::npos ? Endpoint{own, 53} : read_endpoint("dns-address", own));
  if (options_.cluster_dns.empty()) return all;
  for (const std::string& address : {options_.cluster_dns, options_.node_ip}) {
    if (address != own) all.push_back({address, 53});
  }
  return all;
}

void KubeProxy::serve_dns(runtime::TaskGroup& tasks) {
  for (const Endpoint& at : dns_addresses()) {
    use_address(at.address);
    tasks.spawn("dns", dns_->serve_udp(at));
    if (!options_.cluster_dns.empty()) tasks.spawn("dns_tcp", dns_->serve_tcp(at));
  }
}

Task<void> KubeProxy::serve_http(std::string address, runtime::HttpServer& server) {
  if (address.empty()) co_return;
  runtime::ListenOptions listen;
  listen.at = read_endpoint("metrics-bind-address", address);
  if (listen.at.address == "0.0.0.0") listen.at.address.clear();
  while (true) {
    auto listener = runtime_.network().listen(listen);
    if (listener) {
      co_await server.serve(std::move(listener.value()));
    } else {
      runtime_.log().warning("health_not_served", {{"at", address}, {"error", listener.error().message}});
    }
    co_await runtime_.sleep_for(10s);
  }
}

Task<void> KubeProxy::answer(const HttpRequest& request, HttpResponder& responder) {
  HttpResponse response;
  response.headers.set("Content-Type", "text/plain; charset=utf-8");
  const auto path = request.path();
  if (path == "/healthz" || path == "/livez") {
    const std::string now = runtime::format_rfc3339(runtime_.wall_now());
    response.headers.set("Content-Type", "application/json");
    response.status = sync_count_ > 0 ? 200 : 503;
    response.body = "{\"lastUpdated\": \"" + now + "\",\"currentTime\": \"" + now + "\", \"nodeEligible\": true}";
  } else if (path == "/metrics") {
    response.body = metrics_.text();
  } else if (path == "/proxyMode") {
    response.body = "userspace";
  } else {
    response.status = 404;
    response.body = "404 page not found\n";
  }
  (void)co_await responder.send(std::move(response));
}

Task<int> kube_proxy_main(Runtime& runtime, std::vector<std::string> arguments) {
  KubeProxyOptions options;
  if (!parse_options(runtime, arguments, options)) co_return 0;
  if (options.kubeconfig.empty()) {
    KubeProxy proxy(runtime, nullptr, options);
    co_await proxy.run();
    co_return 0;
  }
  auto config = client::load_kubeconfig(runtime.disk(), options.kubeconfig);
  if (!config) throw UsageError("--kubeconfig: " + config.error().message);
  client::ClientOptions client_options;
  client_options.user_agent = "kube-proxy/" + runtime::release_of(runtime) + " (linux/amd64) skidpad";
  client::KubernetesClient client(runtime, config.value(), client_options);
  KubeProxy proxy(runtime, &client, options);
  co_await proxy.run();
  co_return 0;
}

}  // namespace skidpad::fakes::kube_proxy
