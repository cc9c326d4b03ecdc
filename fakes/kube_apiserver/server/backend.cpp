#include "fakes/kube_apiserver/server/backend.hpp"

#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/upgrade.hpp"

namespace skidpad::fakes::kube_apiserver {
namespace {

using runtime::find;
using runtime::integer_at;
using runtime::list_at;
using runtime::text_at;

using runtime::HttpRequest;
using runtime::HttpResponder;

bool is_hop_by_hop(std::string_view name) {
  for (const char* each : {"connection", "keep-alive", "proxy-authenticate", "proxy-authorization", "te", "trailer", "transfer-encoding",
                           "upgrade", "content-length"}) {
    if (runtime::equal_ignoring_case(name, each)) return true;
  }
  return false;
}

HttpRequest forwarded(const Request& request, const Backend& backend, bool upgrade) {
  HttpRequest onward;
  onward.method = request.http.method;
  onward.target = backend.target;
  onward.body = request.http.body;
  onward.headers.set("Host", backend.host());
  for (const auto& [name, value] : request.http.headers.fields()) {
    if (runtime::equal_ignoring_case(name, "Host") || runtime::equal_ignoring_case(name, "Authorization") || is_hop_by_hop(name)) continue;
    const auto begins = [&](std::string_view with) {
      return runtime::equal_ignoring_case(std::string_view(name).substr(0, with.size()), with);
    };
    if (backend.identity.fields().empty() || !(begins("X-Remote-") || begins("Impersonate-"))) onward.headers.add(name, value);
  }
  for (const auto& [name, value] : backend.identity.fields()) onward.headers.add(name, value);
  if (upgrade) {
    onward.headers.set("Connection", "Upgrade");
    onward.headers.set("Upgrade", std::string(request.http.headers.get("Upgrade")));
  }
  onward.headers.add("X-Forwarded-For", request.http.remote.address);
  return onward;
}

Task<Answer> exchange(runtime::Runtime& runtime, const Request& request, Backend backend, HttpResponder& responder, bool& streamed) {
  const bool upgrade = runtime::is_upgrade_request(request.http);
  runtime::HttpClient client(runtime, backend.client);
  const std::string url = std::string(backend.client.tls ? "https://" : "http://") + backend.host() + backend.target;
  HttpRequest onward = forwarded(request, backend, upgrade);
  const bool head_only = onward.method == "HEAD";
  if (head_only) {
    auto head = co_await client.request(std::move(onward));
    if (!head) throw unavailable("error trying to reach service: " + head.error().message);
    Answer answer(head.value().status, "", "");
    for (const auto& [name, value] : head.value().headers.fields()) {
      if (!is_hop_by_hop(name)) answer.headers.add(name, value);
    }
    co_return answer;
  }
  auto answer = co_await client.open_stream(std::move(onward));
  if (!answer) {
    if (request.info.subresource == "proxy" || request.resource == nullptr) {
      throw unavailable("error trying to reach service: " + answer.error().message);
    }
    throw internal_error("Get \"" + url + "\": " + answer.error().message);
  }
  const int status = answer.value().status();
  if (request.info.subresource == "log" && request.resource != nullptr && status >= 400) {
    // Like the real server's response checker, turns the kubelet's text into a Status.
    std::string text;
    while (text.size() < 2048) {
      auto more = co_await answer.value().read_some();
      if (!more || more.value().empty()) break;
      text += more.value();
    }
    if (status == 400) throw bad_request(text);
    if (status == 500) throw internal_error(text);
    throw ApiError(status, status == 404 ? "NotFound" : "InternalError",
                   "the server could not find the requested resource ( pods/log " + request.info.name + ")");
  }
  streamed = true;
  if (status == 101) {
    std::string from_backend;
    std::string from_client;
    runtime::HttpHeaders headers = answer.value().headers();
    const auto backend_side = answer.value().take_connection(from_backend);
    auto client_side = co_await runtime::switch_protocols(responder, std::move(headers), from_client);
    if (client_side && !from_backend.empty()) (void)co_await client_side.value()->write(std::move(from_backend));
    if (!from_client.empty()) (void)co_await backend_side->write(std::move(from_client));
    if (client_side) co_await runtime::carry(*client_side.value(), *backend_side, false);
    co_return Answer(101, "", "");
  }
  runtime::HttpHeaders headers;
  for (const auto& [name, value] : answer.value().headers().fields()) {
    if (!is_hop_by_hop(name)) headers.add(name, value);
  }
  if (status == 204 || status == 304) {
    streamed = false;
    Answer empty(status, "", "");
    empty.headers = std::move(headers);
    co_return empty;
  }
  const auto started = co_await responder.start_stream(status, std::move(headers));
  bool complete = false;
  while (started) {
    auto bytes = co_await answer.value().read_some();
    complete = bytes && bytes.value().empty();
    if (!bytes || complete) break;
    const auto written = co_await responder.write_chunk(std::move(bytes.value()));
    if (!written) break;
  }
  // If the body was cut off, leave out the last chunk, so that the client notices too.
  if (complete) (void)co_await responder.end_stream();
  co_return Answer(status, "", "");
}

/// Ends when the client of a stream disconnects. The backend may send nothing for a long time.
Task<void> notice_gone(runtime::Event& disconnected, runtime::StopState& stop) {
  co_await disconnected.wait();
  stop.request_stop();
}

/// Why nothing can be sent to this port of a Service's cluster address, or "".
std::string route_problem(const Json& service, std::int64_t port) {
  if (text_at(service, {"spec", "type"}) == "ExternalName") return "";
  if (text_at(service, {"spec", "clusterIP"}) == "None") return "cannot route to service with ClusterIP \"None\"";
  const Json& ports = list_at(service, {"spec", "ports"});
  if (std::any_of(ports.begin(), ports.end(), [port](const Json& each) { return integer_at(each, {"port"}) == port; })) return "";
  return "no service port " + std::to_string(port) + " found for service " + in_quotes(text_at(service, {"metadata", "name"}));
}

}  // namespace

BackendAddress backend_address(const Store& store, const Json& configuration) {
  BackendAddress address;
  runtime::TlsClientOptions tls;
  tls.ca_pem = runtime::base64_decoded(text_at(configuration, {"caBundle"}), runtime::Base64::one_line).value_or("");
  runtime::Endpoint endpoint;
  address.url = text_at(configuration, {"url"});
  const Json& service = find(configuration, {"service"});
  if (service.is_object()) {
    const std::string home = text_at(service, {"namespace"});
    const std::string name = text_at(service, {"name"});
    const std::int64_t port = integer_at(service, {"port"}, 443);
    tls.server_name = name + "." + home + ".svc";
    address.url = "https://" + tls.server_name + ":" + std::to_string(port) + text_at(service, {"path"}, "/");
    const ObjectPtr found = store.cached("/registry/services/specs/" + home + "/" + name);
    address.problem = found ? route_problem(found->value(), port) : "service " + in_quotes(name) + " not found";
    const bool elsewhere = found && text_at(found->value(), {"spec", "type"}) == "ExternalName";
    if (found) endpoint.address = text_at(found->value(), {"spec", elsewhere ? "externalName" : "clusterIP"});
    endpoint.port = static_cast<std::uint16_t>(port);
  } else {
    const std::size_t start = address.url.find("://") == std::string::npos ? 0 : address.url.find("://") + 3;
    const std::string host = address.url.substr(start, address.url.find('/', start) - start);
    const std::size_t colon = host.rfind(':');
    const std::string port = colon == std::string::npos ? "443" : host.substr(colon + 1);
    endpoint.address = host.substr(0, colon);
    if (endpoint.address == "localhost") endpoint.address = "127.0.0.1";
    endpoint.port = static_cast<std::uint16_t>(std::strtol(port.c_str(), nullptr, 10));
    tls.server_name = host.substr(0, colon);
  }
  address.client.servers.push_back(endpoint);
  address.client.tls = tls;
  return address;
}

ApiError unavailable(const std::string& message) { return ApiError(503, "ServiceUnavailable", message); }

Task<Answer> pass_on(runtime::Runtime& runtime, const Request& request, Backend backend, HttpResponder& responder, bool& streamed) {
  Task<Answer> passing = exchange(runtime, request, std::move(backend), responder, streamed);
  if (runtime::is_upgrade_request(request.http)) co_return co_await passing;
  runtime::StopState stop(co_await runtime::CurrentStop());
  runtime::TaskGroup watching(co_await runtime::CurrentStop());
  watching.spawn("client_gone", notice_gone(responder.disconnected(), stop));
  passing.use_stop_state(stop);
  Answer answer;
  try {
    answer = co_await passing;
  } catch (const runtime::Cancelled&) {
    streamed = true;
  }
  co_return answer;
}

}  // namespace skidpad::fakes::kube_apiserver
