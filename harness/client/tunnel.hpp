/// @file tunnel.hpp
/// The serving side of HTTP's CONNECT; proxy.hpp is the other.
#pragma once

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::client {

/// Carries the connection to the host and port that the request names, until one side ends it.
/// @param is_allowed  of the host
runtime::Task<void> serve_tunnel(runtime::Runtime& runtime, std::function<bool(const std::string&)> is_allowed,
                                 const runtime::HttpRequest& request, runtime::HttpResponder& responder);

}  // namespace skidpad::client
