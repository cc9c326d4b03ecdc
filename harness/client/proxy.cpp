#include "harness/client/proxy.hpp"

#include "harness/client/url.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/runtime/starts_tls.hpp"

namespace skidpad::client {

using runtime::Connection;
using runtime::Error;
using runtime::ErrorCode;
using runtime::Result;
using runtime::Task;

namespace {

constexpr std::size_t proxy_head_bytes_max = 16384;

namespace socks {
constexpr std::uint16_t default_port = 1080;
constexpr std::size_t text_bytes_max = 255;
constexpr char version = 5, login_version = 1;
constexpr char no_login = 0, password_login = 2;
constexpr char connect = 1;
constexpr char ipv4 = 1, host_name = 3;

std::string counted(const std::string& text) { return static_cast<char>(text.size()) + text; }
}  // namespace socks

/// Never reads ahead: what follows the proxy's answer belongs to the server.
Task<Result<std::string>> read_from_proxy(Connection& connection, std::size_t size_bytes) {
  std::string bytes;
  while (bytes.size() < size_bytes) {
    CO_TRY(const std::string more, co_await connection.read_some(size_bytes - bytes.size()));
    if (more.empty()) co_return Error(ErrorCode::refused, "it closed the connection");
    bytes += more;
  }
  co_return bytes;
}

Task<Result<void>> open_http_tunnel(Connection& connection, Proxy proxy, runtime::Endpoint to) {
  if (to.address.find(':') != std::string::npos) to.address = "[" + to.address + "]";
  std::string request = "CONNECT " + to_text(to) + " HTTP/1.1\r\nHost: " + to_text(to) + "\r\n";
  if (!proxy.user.empty()) request += "Proxy-Authorization: Basic " + runtime::base64_encode(proxy.user + ":" + proxy.password) + "\r\n";
  CO_TRY(co_await connection.write(request + "\r\n"));
  std::string head;
  while (!head.ends_with("\r\n\r\n") && !head.ends_with("\n\n")) {
    if (head.size() == proxy_head_bytes_max) co_return Error(ErrorCode::refused, "its answer is not HTTP");
    CO_TRY(const std::string byte, co_await read_from_proxy(connection, 1));
    head += byte;
  }
  if (head.starts_with("HTTP/1.1 2") || head.starts_with("HTTP/1.0 2")) co_return runtime::success();
  co_return Error(ErrorCode::refused, "it answered " + head.substr(0, std::min<std::size_t>(head.find_first_of("\r\n"), 100)));
}

Task<Result<void>> log_in_to_socks(Connection& connection, Proxy proxy) {
  std::string methods(1, socks::no_login);
  if (!proxy.user.empty()) methods += socks::password_login;
  CO_TRY(co_await connection.write(socks::version + socks::counted(methods)));
  CO_TRY(const std::string chosen, co_await read_from_proxy(connection, 2));
  if (chosen[0] != socks::version) co_return Error(ErrorCode::refused, "its answer is not SOCKS5");
  if (methods.find(chosen[1]) == std::string::npos) co_return Error(ErrorCode::refused, "it requires a login that proxy-url does not give");
  if (chosen[1] == socks::no_login) co_return runtime::success();
  CO_TRY(co_await connection.write(socks::login_version + socks::counted(proxy.user) + socks::counted(proxy.password)));
  CO_TRY(const std::string status, co_await read_from_proxy(connection, 2));
  if (status[1] != 0) co_return Error(ErrorCode::refused, "it rejected the password");
  co_return runtime::success();
}

Task<Result<void>> open_socks_tunnel(Connection& connection, Proxy proxy, runtime::Endpoint to) {
  if (std::max({proxy.user.size(), proxy.password.size(), to.address.size()}) > socks::text_bytes_max) {
    co_return Error(ErrorCode::invalid, "SOCKS5 allows at most 255 bytes for user, password and host");
  }
  CO_TRY(co_await log_in_to_socks(connection, std::move(proxy)));
  const std::string command{socks::version, socks::connect, 0, socks::host_name};
  CO_TRY(co_await connection.write(command + socks::counted(to.address) + static_cast<char>(to.port >> 8) +
                                   static_cast<char>(to.port & 0xff)));
  // Version, status, a reserved byte, the type of the proxy's own address, and its first byte. The rest of it and a port follow.
  CO_TRY(const std::string reply, co_await read_from_proxy(connection, 5));
  if (reply[1] != 0) {
    co_return Error(ErrorCode::refused, "it could not reach " + to_text(to) + " (SOCKS5 reply " + std::to_string(reply[1]) + ")");
  }
  std::size_t rest_bytes = reply[3] == socks::ipv4 ? 3 : 15;
  if (reply[3] == socks::host_name) rest_bytes = static_cast<unsigned char>(reply[4]);
  CO_TRY(co_await read_from_proxy(connection, rest_bytes + 2));
  co_return runtime::success();
}

Task<Result<std::unique_ptr<Connection>>> open_tunnel(runtime::Network& network, Proxy proxy, runtime::ConnectOptions options) {
  runtime::ConnectOptions to_proxy;
  to_proxy.to = proxy.at;
  to_proxy.timeout = options.timeout;
  if (proxy.protocol == Proxy::Protocol::https) to_proxy.tls.emplace(options.tls.value_or(runtime::TlsClientOptions())).server_name.clear();
  CO_TRY(std::unique_ptr<Connection> connection, co_await network.connect(std::move(to_proxy)));
  const auto negotiate = proxy.protocol == Proxy::Protocol::socks5 ? open_socks_tunnel : open_http_tunnel;
  CO_TRY(co_await negotiate(*connection, std::move(proxy), options.to));
  if (!options.tls) co_return connection;
  auto* starts = dynamic_cast<runtime::StartsTls*>(connection.get());
  if (starts == nullptr) co_return Error(ErrorCode::unsupported, "TLS through a proxy is not simulated");
  CO_TRY(co_await starts->start_tls(std::move(options)));
  co_return connection;
}

}  // namespace

Result<Proxy> parse_proxy_url(std::string_view url) {
  const Error malformed(
      ErrorCode::invalid,
      "proxy-url: is not the URL of a proxy; expected http://, https:// or socks5://, followed by [USER:PASSWORD@]HOST[:PORT]");
  Proxy proxy;
  if (url.starts_with("https://")) proxy.protocol = Proxy::Protocol::https;
  else if (url.starts_with("socks5://")) proxy.protocol = Proxy::Protocol::socks5;
  else if (!url.starts_with("http://")) return malformed;
  url.remove_prefix(url.find("://") + 3);
  if (const std::size_t at = url.rfind('@'); at != std::string_view::npos) {
    const std::size_t colon = std::min(url.find(':'), at);
    if (!runtime::percent_decode(url.substr(0, colon), proxy.user, false)) return malformed;
    if (colon < at && !runtime::percent_decode(url.substr(colon + 1, at - colon - 1), proxy.password, false)) return malformed;
    url.remove_prefix(at + 1);
  }
  const auto place = parse_url((proxy.protocol == Proxy::Protocol::https ? "https://" : "http://") + std::string(url));
  if (!place || std::ranges::any_of(url, [](char letter) { return letter <= ' ' || letter == '\x7f'; })) return malformed;
  proxy.at = place.value().at;
  if (proxy.protocol == Proxy::Protocol::socks5 && place.value().host == proxy.at.address) proxy.at.port = socks::default_port;
  return proxy;
}

Task<Result<std::unique_ptr<Connection>>> connect_through_proxy(runtime::Runtime& runtime, std::string proxy_url,
                                                                runtime::ConnectOptions options) {
  CO_TRY(const Proxy proxy, parse_proxy_url(proxy_url));
  auto opening = open_tunnel(runtime.network(), proxy, options);
  auto connection = co_await runtime::with_timeout(runtime, options.timeout, std::move(opening), "connecting to " + to_text(options.to));
  if (!connection) co_return wrap(connection.error(), "proxy " + to_text(proxy.at));
  co_return connection;
}

}  // namespace skidpad::client
