/// @file api_access.hpp
/// How KubernetesClient reaches its servers, for requests that it cannot make itself. Defined beside it.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::client {

runtime::HttpClientOptions api_http_options(Runtime& runtime, const Kubeconfig& config, const ClientOptions& options);
/// What stands before "/api"; mostly "".
std::string api_path_prefix(const Kubeconfig& config);
/// With the token and certificate that are valid now, and nothing that renews them.
Task<Result<Kubeconfig>> with_current_credentials(Runtime& runtime, Kubeconfig config);

}  // namespace skidpad::client
