/// @file relay.hpp
/// Asks Services as a pod does: by name, through the cluster's DNS and the Service's own address.
/// Promise: it asks only the Services that it was given, and only by GET; whoever reaches it gets nowhere else.
#pragma once

#include "harness/runtime/http/http.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::fakes::workload {

inline constexpr std::string_view relay_prefix = "/via/";

/// GET /via/SERVICE/PATH: status and body of that Service's answer to GET /PATH; 502 with the reason if there is none.
runtime::Task<runtime::HttpResponse> relay(runtime::Runtime& runtime, const std::vector<std::string>& services, const runtime::HttpRequest& request);

}  // namespace skidpad::fakes::workload
