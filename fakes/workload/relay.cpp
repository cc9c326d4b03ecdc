#include "fakes/workload/relay.hpp"

#include <algorithm>

#include "harness/runtime/http/http_client.hpp"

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

runtime::Task<runtime::HttpResponse> relay(runtime::Runtime& runtime, const std::vector<std::string>& services, const runtime::HttpRequest& request) {
  if (request.method != "GET") co_return relayed(405, "expected GET\n");
  const std::string rest = request.target.substr(relay_prefix.size());
  const std::size_t slash = rest.find('/');
  const std::string service = rest.substr(0, slash);
  if (std::find(services.begin(), services.end(), service) == services.end()) co_return relayed(404, "no such Service; expected one of --relay\n");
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

}  // namespace skidpad::fakes::workload
