/// @file api_server_probe.hpp
/// Asks API servers which release they run, and whether they serve kubelets of the previous release. Each is asked at its own address,
/// bypassing load balancers and pod statuses. Kubelets switch to another API server if one fails them, so they would otherwise be lost only
/// when the last old API server is replaced.
#pragma once

#include "controllers/version_operator/version.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::version_operator {

struct ApiServerAnswer {
  explicit ApiServerAnswer(Version version) : version(std::move(version)) {}
  Version version;
  std::string emulated;  ///< the emulated version, "1.32"; "" if the server does not report one
  bool fails_kubelets = false;
};

class ApiServerProbe {
 public:
  /// @param config  supplies the credentials, CA and scheme; its servers are not contacted
  ApiServerProbe(runtime::Runtime& runtime, client::Kubeconfig config, runtime::Duration answer_time_max);
  /// none: the server did not answer.
  /// @param oldest_kubelet  a newer API server also gets a request that poses as a kubelet of this version
  runtime::Task<std::optional<ApiServerAnswer>> ask(std::string address, int port, std::optional<Version> oldest_kubelet);

 private:
  runtime::Task<bool> fails_kubelet(client::Kubeconfig config, Version kubelet);

  runtime::Runtime& runtime_;
  client::Kubeconfig config_;
  client::ClientOptions options_;
};

}  // namespace skidpad::controllers::version_operator
