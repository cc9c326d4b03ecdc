/// @file api_access.hpp
/// How KubernetesClient reaches its servers, for requests that it cannot make itself. Defined in kubernetes_client.cpp.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::client {

runtime::HttpClientOptions api_http_options(Runtime& runtime, const Kubeconfig& config, const ClientOptions& options);
/// The URL path before "/api"; usually "".
std::string api_path_prefix(const Kubeconfig& config);
/// Returns the kubeconfig with the token and certificate that are valid now. They will not be renewed.
Task<Result<Kubeconfig>> with_current_credentials(Runtime& runtime, Kubeconfig config);

}  // namespace skidpad::client
