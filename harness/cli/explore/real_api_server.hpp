/// @file real_api_server.hpp
/// Finds a real kube-apiserver on this host, on which findings can be confirmed.
#pragma once

#include "harness/cli/assets.hpp"

namespace skidpad::cli {

struct RealApiServer {
  AssetOptions assets;  ///< with the control plane and etcd that lie beside it; empty if there is none
  std::string note;     ///< its version, or why there is none
};

/// Throws UsageError if the given folder has none.
/// @param folder  as for --assets, or "none". Without one: $KUBEBUILDER_ASSETS, ./bin/k8s, the store of setup-envtest, and PATH.
RealApiServer find_real_api_server(const std::string& folder);

}  // namespace skidpad::cli
