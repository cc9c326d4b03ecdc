#include "harness/client/tunnel.hpp"

#include "harness/client/url.hpp"
#include "harness/runtime/http/upgrade.hpp"
#include "harness/runtime/printable.hpp"

namespace skidpad::client {

runtime::Task<void> serve_tunnel(runtime::Runtime& runtime, std::function<bool(const std::string&)> is_allowed,
                                 const runtime::HttpRequest& request, runtime::HttpResponder& responder) {
  const auto to = parse_url("http://" + request.target);
  std::string early;
  const auto client = responder.take_connection(early);
  if (request.method != "CONNECT" || !to || !early.empty() || !is_allowed(to.value().at.address)) {
    (void)co_await client->write("HTTP/1.1 403 Forbidden\r\nContent-Length: 0\r\n\r\n");
    co_return;
  }
  runtime::ConnectOptions options;
  options.to = to.value().at;
  const auto server = co_await runtime.network().connect(std::move(options));
  const std::string status = server ? "200 OK" : "502 " + runtime::printable(server.error().message);
  const auto answered = co_await client->write("HTTP/1.1 " + status + "\r\n\r\n");
  if (server && answered) co_await runtime::carry(*client, *server.value(), false);
}

}  // namespace skidpad::client
