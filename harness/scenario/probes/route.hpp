/// @file route.hpp
/// How the harness reaches a pod or a server outside the cluster.
/// Promise: nothing is sent to a pod's address unless the pod network is skidpad's own; elsewhere that address may mean another host.
#pragma once

#include "harness/scenario/probes/question.hpp"

namespace skidpad::scenario::probes {

struct Route {
  runtime::Endpoint first;
  std::string pod{};                          ///< "NAMESPACE/NAME" if the API server forwards to that port of it; "" to connect directly
  std::optional<runtime::Endpoint> beyond{};  ///< if `first` is a proxy
};

bool is_pod_network_routed(const RunContext& run);
/// @param pod  "NAMESPACE/NAME"
Route route_to_pod(const RunContext& run, const std::string& pod, runtime::Endpoint at);
/// As the user's shell would reach it.
Route route_to_host(const RunContext& run, runtime::Endpoint at);
/// Fails if nothing but a stand-in can be behind the port.
Result<void> require_real_program(const Setting& setting, const Json& pod, std::uint16_t port);
/// The administrator's kubeconfig, with one API server that accepts connections, if any does.
Task<client::Kubeconfig> reachable_api(RunContext& run);

/// Opens a connection and closes it.
Task<Result<void>> knock(const Setting& setting, Route route);
/// One request over a new connection.
Task<Result<runtime::HttpResponse>> fetch(const Setting& setting, Route route, std::optional<runtime::TlsClientOptions> tls,
                                          runtime::HttpRequest request);

}  // namespace skidpad::scenario::probes
