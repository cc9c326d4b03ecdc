/// @file api_server_probe.hpp
/// Asks API servers which release they are, each at its own address, past every balancer and every copy of a pod's status, and whether they
/// serve kubelets of the release before. Kubelets turn to another API server if one fails them, and so would be lost only with the last old
/// one.
#pragma once

#include "controllers/version_operator/version.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers::version_operator {

struct ApiServerAnswer {
  explicit ApiServerAnswer(Version version) : version(std::move(version)) {}
  Version version;
  std::string emulated;  ///< "1.32": as which it behaves; "" where it does not say
  bool fails_kubelets = false;
};

class ApiServerProbe {
 public:
  /// @param config  as whom, and by which CA and scheme; its servers are not asked
  ApiServerProbe(runtime::Runtime& runtime, client::Kubeconfig config, runtime::Duration answer_time_max);
  /// none: it did not answer.
  /// @param oldest_kubelet  a newer API server is asked as that one asks
  runtime::Task<std::optional<ApiServerAnswer>> ask(std::string address, int port, std::optional<Version> oldest_kubelet);

 private:
  runtime::Task<bool> fails_kubelet(client::Kubeconfig config, Version kubelet);

  runtime::Runtime& runtime_;
  client::Kubeconfig config_;
  client::ClientOptions options_;
};

}  // namespace skidpad::controllers::version_operator
