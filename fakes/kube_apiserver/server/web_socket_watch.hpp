/// @file web_socket_watch.hpp
/// Watches over a WebSocket, which the fabric8 client uses. The handler sees an ordinary watch, so it can be delayed or cut like any other.
/// Promise: each event is one message, as from the real server: text for JSON, and binary, without its length, for protobuf.
#pragma once

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

/// False for a request with a subprotocol, which browsers use to carry their token.
bool is_web_socket_watch(const runtime::HttpRequest& request);

/// A refusal reaches the caller as an ordinary response.
runtime::Task<void> serve_web_socket_watch(const runtime::HttpRequest& request, runtime::HttpResponder& responder,
                                           runtime::HttpHandler serve);

}  // namespace skidpad::fakes::kube_apiserver
