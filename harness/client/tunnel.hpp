/// @file tunnel.hpp
/// The server side of HTTP CONNECT. The client side is in proxy.hpp.
#pragma once

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::client {

/// Forwards the connection to the host and port that the request names, until one side closes it.
/// @param is_allowed  decides whether a host may be reached
runtime::Task<void> serve_tunnel(runtime::Runtime& runtime, std::function<bool(const std::string&)> is_allowed,
                                 const runtime::HttpRequest& request, runtime::HttpResponder& responder);

}  // namespace skidpad::client
