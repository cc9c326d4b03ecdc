/// @file proxy_bypass.hpp
/// Clients that ignore KUBERNETES_SERVICE_HOST would bypass a controller's proxy. This routes the clients that dial the API by name to the
/// proxy, and detects the others.
/// Limits: only skidpad's own API server reports who has called it directly, and only since it last started.
#pragma once

#include "harness/scenario/running/run_context.hpp"

namespace skidpad::scenario {

/// Creates a Service whose port 443 leads to the proxy. It is deleted with the cluster, or with the run's namespace. @return  its address
Task<runtime::Result<std::string>> serve_proxy_by_name(RunContext& run, std::size_t number, runtime::Endpoint proxy);

struct DirectCall {
  std::string text;  ///< "GET /api/v1/pods"
  runtime::WallTime at;
};
using DirectCalls = std::multimap<std::string, DirectCall>;
/// The last direct call of each pod, by NAMESPACE/NAME. None if no API server answers.
Task<std::optional<DirectCalls>> ask_for_direct_calls(RunContext& run);

}  // namespace skidpad::scenario
