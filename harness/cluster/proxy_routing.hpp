/// @file proxy_routing.hpp
/// Changes a Deployment so that its pods call the API through a proxy, and back. The in-cluster configuration then names the proxy and
/// trusts its authority. Promise: account, image and placement stay as they are, and no other object is needed: the files come from
/// annotations of the pod. Limits: init containers, and programs that do not use the in-cluster configuration, call the API directly.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/runtime/network.hpp"

namespace skidpad::cluster {

/// Pod annotation: the proxy's address and port.
inline constexpr char proxy_annotation[] = "skidpad.dev/proxy";

struct ProxyAccess {
  runtime::Endpoint at;
  std::string ca_pem;
  std::string service_address{};  ///< an address whose port 443 reaches the proxy, for clients that dial the API by name; "" for none
};

/// Replaces an earlier route.
/// @param account_mounts_token  the ServiceAccount's automountServiceAccountToken; a container that had no token gets none
void route_through_proxy(Json& deployment, const ProxyAccess& proxy, bool account_mounts_token);
/// The same for a Deployment of controller_objects(), which has a kubeconfig as well. It cannot be undone.
void route_addon_through_proxy(Json& deployment, const ProxyAccess& proxy);
/// Restores what route_through_proxy() has replaced, and keeps what others have changed since. False if there was no route.
bool remove_proxy_route(Json& deployment);
/// The value of proxy_annotation in its template; "" for none.
std::string proxy_of(const Json& deployment);

/// The DNS names of the Service `kubernetes`.
std::vector<std::string> api_service_names();

}  // namespace skidpad::cluster
