/// @file proxy_bypass.hpp
/// Clients that ignore KUBERNETES_SERVICE_HOST would pass a controller's proxy by. This leads those that dial the API by name to it, and
/// finds the others. Limits: only skidpad's own API server tells who has called it directly, and only since it last started.
#pragma once

#include "harness/scenario/run_context.hpp"

namespace skidpad::scenario {

/// Creates a Service whose port 443 leads to the proxy. It goes with the cluster, or with the run's namespace. @return  its address
Task<runtime::Result<std::string>> serve_proxy_by_name(RunContext& run, std::size_t number, runtime::Endpoint proxy);

struct DirectCall {
  std::string text;  ///< "GET /api/v1/pods"
  runtime::WallTime at;
};
using DirectCalls = std::multimap<std::string, DirectCall>;
/// The last of each pod, by NAMESPACE/NAME. None if no API server answers.
Task<std::optional<DirectCalls>> ask_for_direct_calls(RunContext& run);

}  // namespace skidpad::scenario
