#include "fakes/workload/relay.hpp"

#include <algorithm>

#include "harness/client/tunnel.hpp"
#include "harness/runtime/http/http_client.hpp"
#include "harness/runtime/joined.hpp"

namespace skidpad::fakes::workload {
namespace {

constexpr std::uint16_t service_port = 80;

runtime::HttpResponse relayed(int status, std::string body) {
  runtime::HttpResponse response;
  response.status = status;
  response.body = std::move(body);
  return response;
}

}  // namespace

runtime::Task<runtime::HttpResponse> relay(runtime::Runtime& runtime, const std::vector<std::string>& services,
                                           const runtime::HttpRequest& request) {
  if (request.method != "GET") co_return relayed(405, "expected GET\n");
  const std::string rest = request.target.substr(relay_prefix.size());
  const std::size_t slash = rest.find('/');
  const std::string service = rest.substr(0, slash);
  if (std::find(services.begin(), services.end(), service) == services.end()) {
    co_return relayed(404, "no such Service; expected one of --relay\n");
  }
  runtime::HttpClientOptions options;
  options.servers = {{service, service_port}};
  options.idle_connections_max = 0;
  runtime::HttpClient client(runtime, std::move(options));
  runtime::HttpRequest onward;
  onward.target = slash == std::string::npos ? "/" : rest.substr(slash);
  auto answer = co_await client.request(std::move(onward));
  if (!answer) co_return relayed(502, answer.error().message + "\n");
  co_return relayed(answer.value().status, std::move(answer.value().body));
}

runtime::Task<runtime::HttpResponse> resolve(runtime::Runtime& runtime, const std::vector<std::string>& names,
                                             const runtime::HttpRequest& request) {
  const std::string name = request.target.substr(resolve_prefix.size());
  if (std::ranges::count(names, name) == 0) co_return relayed(404, "no such name; expected one of --resolve");
  auto addresses = co_await runtime.network().resolve(name);
  if (!addresses) co_return relayed(502, addresses.error().message);
  std::ranges::sort(addresses.value());
  co_return relayed(200, runtime::joined(addresses.value(), " "));
}

runtime::Task<void> serve_tunnels(runtime::Runtime& runtime, std::vector<std::string> services, runtime::Endpoint at) {
  runtime::ListenOptions options;
  options.at = std::move(at);
  auto listener = runtime.network().listen(std::move(options));
  if (!listener) co_return runtime.log().error("cannot_listen", {{"error", listener.error().message}});
  const auto is_allowed = [&services](const std::string& host) {
    return host.ends_with(".svc") && std::ranges::count(services, host.substr(0, host.find('.'))) > 0;
  };
  runtime::HttpServer server(runtime, std::bind_front(client::serve_tunnel, std::ref(runtime), is_allowed));
  co_await server.serve(std::move(listener.value()));
}

}  // namespace skidpad::fakes::workload
