#include "harness/scenario/probes/route.hpp"

#include "harness/client/kubernetes/forwarded_port.hpp"
#include "harness/client/proxy.hpp"
#include "harness/client/url.hpp"
#include "harness/scenario/images/planned_images.hpp"

namespace skidpad::scenario::probes {
namespace {

/// A connection that is not accepted counts as an outage. Only a server that accepts it can count as one that never answers.
Task<Result<std::unique_ptr<runtime::Connection>>> dial(const Setting& setting, Route route, runtime::ConnectOptions options) {
  runtime::Runtime& runtime = setting.run.runtime;
  options.to = route.beyond.value_or(route.first);
  options.timeout = setting.timeout() * 9 / 10;
  auto connecting =
      route.beyond ? client::connect_through_proxy(runtime, "http://" + to_text(route.first), options) : runtime.network().connect(options);
  auto connection = co_await std::move(connecting);
  if (connection) co_return connection;
  std::string_view why = connection.error().message;
  for (const std::string& of_own_proxy : {"proxy " + to_text(route.first) + ": ", std::string("it answered HTTP/1.1 502 ")}) {
    if (why.starts_with(of_own_proxy)) why.remove_prefix(of_own_proxy.size());
  }
  co_return Error(ErrorCode::refused, std::string(why));
}

Task<Result<runtime::HttpResponse>> exchange(const Setting& setting, Route route, std::optional<runtime::TlsClientOptions> tls,
                                             runtime::HttpRequest request) {
  runtime::HttpClientOptions options;
  options.servers = {route.beyond.value_or(route.first)};
  options.tls = std::move(tls);
  options.connect_timeout = options.request_timeout = 2 * setting.timeout();
  options.dial = std::bind_front(dial, std::cref(setting), route);
  runtime::HttpClient client(setting.run.runtime, std::move(options));
  if (request.method == "HEAD") co_return co_await client.request(std::move(request));
  CO_TRY(runtime::HttpStream stream, co_await client.open_stream(std::move(request)));
  runtime::HttpResponse response;
  response.status = stream.status();
  while (response.body.size() <= answer_bytes_max) {
    CO_TRY(const std::string bytes, co_await stream.read_some());
    if (bytes.empty()) co_return response;
    response.body += bytes;
  }
  co_return setting.blame(ErrorCode::invalid, "",
                          "the response has not ended after " + std::to_string(answer_bytes_max >> 20) + " MiB; expected one that ends");
}

Task<Result<void>> open_forward(RunContext& run, client::ForwardedPort& port, Route route) {
  client::Kubeconfig api = co_await reachable_api(run);
  const client::NamespacedName pod = client::split_key(route.pod);
  co_return co_await port.open(std::move(api), pod, route.first.port);
}

Task<void> report_if_reachable(runtime::Runtime& runtime, std::string server, std::vector<std::string>& reachable, runtime::Event& found) {
  const auto url = client::parse_url(server);
  if (!url) co_return;
  runtime::ConnectOptions options;
  options.to = url.value().at;
  const auto connection = co_await runtime.network().connect(std::move(options));
  if (!connection) co_return;
  reachable.push_back(std::move(server));
  found.set();
}

}  // namespace

bool is_pod_network_routed(const RunContext& run) { return run.driver.existing() == nullptr || !run.driver.host_gateway().empty(); }

Route route_to_pod(const RunContext& run, const std::string& pod, runtime::Endpoint at) {
  return {.first = std::move(at), .pod = is_pod_network_routed(run) ? "" : pod};
}

Route route_to_host(const RunContext& run, runtime::Endpoint at) {
  const auto gateway = client::parse_url(run.driver.host_gateway());
  const bool is_node = std::ranges::count(run.assets.plan.nodes, at.address, &cluster::NodePlan::address) > 0;
  if (!gateway || is_node) return {.first = std::move(at)};
  return {.first = gateway.value().at, .beyond = std::move(at)};
}

Result<void> require_real_program(const Setting& setting, const Json& pod, std::uint16_t port) {
  if (setting.run.driver.existing() != nullptr) return runtime::success();
  const auto is_stand_in = [&setting](const Json& container) {
    return scenario::is_stand_in(setting.run.plan.scenario.images, runtime::text_at(container, {"image"}));
  };
  const auto declares_port = [port](const Json& container) {
    return std::ranges::any_of(runtime::list_at(container, {"ports"}),
                               [port](const Json& declared) { return runtime::integer_at(declared, {"containerPort"}) == port; });
  };
  const Json& containers = runtime::list_at(pod, {"spec", "containers"});
  const auto server = std::ranges::find_if(containers, declares_port);
  if (server != containers.end() ? !is_stand_in(*server) : !std::ranges::all_of(containers, is_stand_in)) return runtime::success();
  return setting.blame(ErrorCode::unsupported, "",
                       "pod " + client::key_of(pod) +
                           " is a stand-in, which runs nothing and so proves nothing; expected a program or an archive in `images`, or a "
                           "cluster with real images");
}

Task<client::Kubeconfig> reachable_api(RunContext& run) {
  client::Kubeconfig config = run.admin->config();
  if (config.servers.size() < 2 || !config.proxy_url.empty()) co_return config;
  std::vector<std::string> reachable;
  runtime::Event found;
  runtime::TaskGroup attempts(co_await runtime::CurrentStop());
  for (const std::string& server : config.servers) {
    attempts.spawn(server, report_if_reachable(run.runtime, server, reachable, found));
    (void)co_await found.wait_for(run.runtime, std::chrono::milliseconds(100));
    if (!reachable.empty()) break;
  }
  if (!reachable.empty()) config.servers = reachable;
  co_return config;
}

Task<Result<void>> knock(const Setting& setting, Route route) {
  if (route.pod.empty()) {
    const runtime::ConnectOptions plain;
    CO_TRY(co_await dial(setting, route, plain));
    co_return runtime::success();
  }
  client::ForwardedPort port(setting.run.runtime, co_await runtime::CurrentStop());
  CO_TRY(co_await open_forward(setting.run, port, route));
  co_return co_await port.knock();
}

Task<Result<runtime::HttpResponse>> fetch(const Setting& setting, Route route, std::optional<runtime::TlsClientOptions> tls,
                                          runtime::HttpRequest request) {
  client::ForwardedPort port(setting.run.runtime, co_await runtime::CurrentStop());
  if (!route.pod.empty()) {
    CO_TRY(co_await open_forward(setting.run, port, route));
    CO_TRY(route.first, port.listen());
  }
  auto response = co_await probes::exchange(setting, route, std::move(tls), std::move(request));
  if (!response && !port.trouble().empty()) co_return Error(ErrorCode::refused, port.trouble());
  co_return response;
}

}  // namespace skidpad::scenario::probes
