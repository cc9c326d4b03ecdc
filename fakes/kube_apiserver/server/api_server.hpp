/// @file api_server.hpp
/// The API over HTTP: from a request to its answer. This is where a request comes in and finds the part that answers it.
/// Promise: every answer is JSON (or what was negotiated) with the real server's status, reason and message; a failed request writes nothing.
/// Not modelled: queues and limits of priority levels.
#pragma once

#include "fakes/kube_apiserver/server/direct_calls.hpp"
#include "fakes/kube_apiserver/server/flow_control.hpp"
#include "fakes/kube_apiserver/server/lists.hpp"
#include "fakes/kube_apiserver/server/paths.hpp"
#include "fakes/kube_apiserver/server/subresources.hpp"
#include "fakes/kube_apiserver/server/upkeep.hpp"
#include "harness/runtime/http/http_server.hpp"

namespace skidpad::fakes::kube_apiserver {

class ApiServer {
 public:
  ApiServer(runtime::Runtime& runtime, Store& store, Authenticator& authenticator, Authorizer& authorizer, ServerOptions options);
  Task<void> handle(const runtime::HttpRequest& http, runtime::HttpResponder& responder);
  /// Makes what every cluster starts with, then keeps it: namespaces, roles, priority classes, the kubernetes Service, compaction.
  Task<void> run_upkeep() { return upkeep_.run(); }
  bool is_ready() const { return context_.bootstrapped && context_.store.is_ready(); }
  const DirectCalls& direct_calls() const { return direct_calls_; }
  /// Shown to kubelets from now on.
  void replace_kubelet_client(runtime::TlsClientOptions tls) { context_.options.kubelet_client = std::move(tls); }
  /// Takes this server's address out of the kubernetes Endpoints.
  Task<runtime::Result<void>> leave() { return upkeep_.leave(); }

 private:
  Task<void> answer_request(Request& request, runtime::HttpResponder& responder, Answer& answer, bool& streamed);
  /// Begins again whenever a webhook has to convert an object first.
  Task<Answer> answer_with_conversions(Request& request, runtime::HttpResponder& responder, bool& streamed);
  Task<Answer> dispatch(Request& request, runtime::HttpResponder& responder, bool& streamed);
  void find_resource(Request& request);
  void classify(Request& request);
  void begin_audit(Request& request);
  void note_audit(const char* stage, const Request& request, int code, const std::string& body);

  ServerContext context_;
  runtime::Version release_;  ///< that this server stands for
  std::unique_ptr<AuditLog> audit_;
  FlowControl flow_control_;
  ObjectWriter writer_;
  ObjectRequests objects_;
  Subresources subresources_;
  Deletion deletion_;
  Lists lists_;
  Aggregation aggregation_;
  Discovery discovery_;
  Paths paths_;
  Upkeep upkeep_;
  DirectCalls direct_calls_;
};

}  // namespace skidpad::fakes::kube_apiserver
