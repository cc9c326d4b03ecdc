/// @file relay.hpp
/// Calls Services as a pod does: by name, through the cluster's DNS and the Service's own address.
/// Promise: it calls only the Services and names that it was given, so its clients cannot reach anything else through it.
#pragma once

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::workload {

inline constexpr std::string_view relay_prefix = "/via/";

/// GET /via/SERVICE/PATH: status and body of that Service's answer to GET /PATH; 502 with the reason if there is none.
runtime::Task<runtime::HttpResponse> relay(runtime::Runtime& runtime, const std::vector<std::string>& services,
                                           const runtime::HttpRequest& request);

inline constexpr std::string_view resolve_prefix = "/resolve/";

/// GET /resolve/NAME: its addresses, sorted and with spaces between them; 502 with the reason if it has none.
runtime::Task<runtime::HttpResponse> resolve(runtime::Runtime& runtime, const std::vector<std::string>& names,
                                             const runtime::HttpRequest& request);

/// Serves CONNECT to SERVICE.NAMESPACE.svc, until stopped.
runtime::Task<void> serve_tunnels(runtime::Runtime& runtime, std::vector<std::string> services, runtime::Endpoint at);

}  // namespace skidpad::fakes::workload
