/// @file api_proxy.hpp
/// Requests to the workload through the API server's proxy, for clusters whose nodes cannot be reached.
/// Limits: the API server picks a ready endpoint itself, so kube-proxy is not tested, and an outage of the API counts as one of the
/// Service.
#pragma once

#include "harness/workload/prober.hpp"
#include "harness/workload/register_traffic.hpp"

namespace skidpad::workload {

/// The API's path that stands for the root of a workload's Service.
std::string proxy_path_of_service(const std::string& namespace_name, const std::string& service);

/// A GET of that path of the API.
Question make_proxied_question(Runtime& runtime, const client::Kubeconfig& config, std::string path);

/// As make_http_registers. @param service_path  from proxy_path_of_service()
std::unique_ptr<Registers> make_proxied_registers(Runtime& runtime, const client::Kubeconfig& config, std::string service_path,
                                                  Duration timeout);

}  // namespace skidpad::workload
