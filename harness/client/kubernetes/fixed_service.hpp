/// @file fixed_service.hpp
/// A Service without a selector, by which pods reach a server of the harness.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::client {

inline Json fixed_service(const std::string& space, const std::string& name, int https_port) {
  Json service = {{"apiVersion", "v1"}, {"kind", "Service"}, {"metadata", {{"name", name}, {"namespace", space}}}};
  service["spec"]["ports"] = Json::array({{{"name", "https"}, {"port", https_port}}});
  return service;
}

/// An EndpointSlice that points the Service of that name at the server.
inline Json fixed_endpoint_slice(const std::string& space, const std::string& name, const std::string& address, int port) {
  Json slice = {{"apiVersion", "discovery.k8s.io/v1"},
                {"kind", "EndpointSlice"},
                {"metadata", {{"name", name}, {"namespace", space}}},
                {"addressType", "IPv4"}};
  slice["metadata"]["labels"] = {{"kubernetes.io/service-name", name}, {"endpointslice.kubernetes.io/managed-by", "skidpad.dev"}};
  slice["ports"] = Json::array({{{"name", "https"}, {"port", port}}});
  slice["endpoints"] = Json::array({{{"addresses", Json::array({address})}, {"conditions", {{"ready", true}}}}});
  return slice;
}

}  // namespace skidpad::client
