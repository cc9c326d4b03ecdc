/// @file referenced_objects.hpp
/// The ConfigMaps, Secrets, service-account tokens and volumes that pods of this node refer to.
/// Promise: read at each start, and then once per `fresh_for`; while the API is away, what was read before is used on, however old.
#pragma once

#include <set>

#include "fakes/kubelet/environment.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::fakes::kubelet {

struct ServiceAccountToken {
  std::string token;
  runtime::WallTime issued_at{};
  runtime::WallTime expires_at{};
};

class ReferencedObjects {
 public:
  /// @param client  null in standalone mode: everything is unavailable then
  ReferencedObjects(runtime::Runtime& runtime, client::KubernetesClient* client, runtime::Duration fresh_for)
      : runtime_(runtime), client_(client), fresh_for_(fresh_for) {}
  /// `kind` is "ConfigMap" or "Secret". Secrets are decoded.
  /// @param mounted_by  the pod's UID; "" for a container that starts
  runtime::Task<runtime::Result<ReferencedData>> get(std::string kind, std::string namespace_name, std::string name, std::string mounted_by = "");
  /// Bound to the pod; kept until 80 % of its life is over, as the kubelet's token manager does.
  runtime::Task<runtime::Result<ServiceAccountToken>> token(Json pod, std::string audience, std::int64_t expiration_seconds);
  /// The spec of the PersistentVolume that a claim is bound to.
  runtime::Task<runtime::Result<Json>> claimed_volume(std::string namespace_name, std::string claim);
  /// Forgets the tokens of a pod that is gone.
  void forget_pod(const std::string& pod_uid);

 private:
  struct Cached {
    ReferencedData data;
    runtime::Instant read_at{};
  };
  runtime::Runtime& runtime_;
  client::KubernetesClient* client_;
  runtime::Duration fresh_for_;
  std::map<std::string, std::set<std::string>> mounted_;  ///< keys of `cached_`, by the pod's UID
  std::map<std::string, Cached> cached_;              ///< "KIND/NS/NAME"
  std::map<std::string, ServiceAccountToken> tokens_; ///< "POD UID/audience/seconds"
};

}  // namespace skidpad::fakes::kubelet
