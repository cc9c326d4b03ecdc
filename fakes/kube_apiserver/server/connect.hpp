/// @file connect.hpp
/// Subresources that lead to a node or a pod: log, exec, attach, portforward, and the proxies of nodes, pods and services.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

/// @param streamed  set as soon as the response headers are being sent
Task<Answer> connect(ServerContext& context, Request& request, runtime::HttpResponder& responder, bool& streamed);

}  // namespace skidpad::fakes::kube_apiserver
