/// @file metrics_ports.hpp
/// Node ports for the metrics of the controllers that a run installs. The API server's proxy cannot show whether they stay up while the API
/// is away.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::cluster {

/// One Service for each controller among the objects. A node port reaches only the pods on that node.
std::vector<Json> metrics_services(const std::vector<Json>& objects);

/// By controller; empty if the Services cannot be listed.
runtime::Task<std::map<std::string, std::uint16_t>> find_metrics_ports(client::KubernetesClient& api);

}  // namespace skidpad::cluster
