/// @file proxy.hpp
/// Connections through the proxies that a kubeconfig's `proxy-url` can name: http and https (CONNECT), and socks5 (RFC 1928 and 1929).
/// Promise: the proxy resolves the server's name, TLS runs from end to end, and no error contains the proxy's password.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::client {

struct Proxy {
  enum class Protocol {
    http,
    https,
    socks5
  };
  Protocol protocol = Protocol::http;
  runtime::Endpoint at;
  std::string user;  ///< "" = no login
  std::string password;
};

/// Reads SCHEME://[USER[:PASSWORD]@]HOST[:PORT]. Errors: invalid.
runtime::Result<Proxy> parse_proxy_url(std::string_view url);

/// As Network::connect. Like kubectl, it verifies an https proxy with the authorities that it trusts for the server.
runtime::Task<runtime::Result<std::unique_ptr<runtime::Connection>>> connect_through_proxy(runtime::Runtime& runtime, std::string proxy_url,
                                                                                           runtime::ConnectOptions options);

}  // namespace skidpad::client
