/// @file lists.hpp
/// Serves lists, with pagination and resourceVersion, and watches.
#pragma once

#include "fakes/kube_apiserver/server/context.hpp"
#include "fakes/kube_apiserver/server/request.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

class Lists {
 public:
  Lists(ServerContext& context, AuditLog* audit) : context_(context), audit_(audit) {}
  Task<Answer> list(Request& request);
  /// @param streamed  set as soon as the response headers are being sent
  Task<void> watch(Request& request, runtime::HttpResponder& responder, bool& streamed);

 private:
  ServerContext& context_;
  AuditLog* const audit_;  ///< null without an audit log
};

}  // namespace skidpad::fakes::kube_apiserver
