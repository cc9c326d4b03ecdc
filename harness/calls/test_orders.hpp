/// @file test_orders.hpp
/// Orders by which tests make skidpad's API server or a proxy misbehave. The real server has no such paths.
#pragma once

#include <algorithm>

#include "harness/runtime/http/http_server.hpp"

namespace skidpad::calls {

/// Whether the request is an order under `path`. Only administrators may give orders.
inline bool is_test_order(const runtime::HttpRequest& request, std::string_view path) {
  const auto& groups = request.peer.organizations;
  return request.path().starts_with(path) && std::find(groups.begin(), groups.end(), "system:masters") != groups.end();
}

}  // namespace skidpad::calls
