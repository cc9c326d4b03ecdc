/// @file web_socket_watch.hpp
/// Watches over a WebSocket, which fabric8 asks for. Whoever serves one sees an ordinary watch, so it can be delayed or cut like any other.
/// Promise: each event is one message, as from the real server: text for JSON, and binary, without its length, for protobuf.
#pragma once

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Not one with a subprotocol, in which browsers carry their token.
bool is_web_socket_watch(const runtime::HttpRequest& request);

/// A refusal reaches the caller as an ordinary response.
runtime::Task<void> serve_web_socket_watch(const runtime::HttpRequest& request, runtime::HttpResponder& responder,
                                           runtime::HttpHandler serve);

}  // namespace skidpad::fakes::kube_apiserver
