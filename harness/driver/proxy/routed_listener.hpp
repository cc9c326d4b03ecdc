/// @file routed_listener.hpp
/// A listener that gives each of its connections a route to the API, for as long as the connection lives.
#pragma once

#include "harness/driver/proxy/api_route.hpp"

namespace skidpad::driver::proxy {

/// Keyed by the caller's end of the connection.
using Routes = std::map<runtime::Endpoint, std::shared_ptr<ApiRoute>>;

std::unique_ptr<runtime::Listener> with_routes(std::unique_ptr<runtime::Listener> listener, Upstream& upstream, Certificate certificate,
                                               Routes& routes);

}  // namespace skidpad::driver::proxy
