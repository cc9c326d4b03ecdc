/// @file static_pod_settling.hpp
/// A real kubelet of another release may hash the manifests differently, and then restarts every static pod, etcd included. It does so some
/// seconds after it has reported its node Ready. Moving on to the next control-plane node before that would lose the quorum.
#pragma once

#include "controllers/version_operator/component_pod.hpp"

namespace skidpad::controllers::version_operator {

class StaticPodSettling {
 public:
  /// @param period  0: do not wait
  StaticPodSettling(client::KubernetesClient& client, ApiServerProbe* probe, Duration period)
      : client_(client), probe_(probe), period_(period) {}

  /// Whether the node's control plane has had the same pods for the period, while its etcd and API server served. Ask again until it has.
  /// True at once for a worker.
  runtime::Task<Result<bool>> has_settled(client::ObjectPointer node);

 private:
  client::KubernetesClient& client_;
  ApiServerProbe* probe_;
  Duration period_;
  std::string state_;  ///< the kubelet's version and the pods' UIDs, since `since_`
  runtime::Instant since_{};
};

}  // namespace skidpad::controllers::version_operator
