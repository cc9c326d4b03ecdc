/// @file component_pod.hpp
/// A component's pod as an instance: its version, whether it serves, and what is wrong with it.
#pragma once

#include "controllers/version_operator/api_server_probe.hpp"
#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

inline constexpr char system_namespace[] = "kube-system";

/// The component's own container, not a sidecar that users added; null if there is none.
const Json& container_of(const Json& pod_spec, const std::string& component);

struct PodQuestion {
  PodQuestion(std::string component, Duration ready_min, ApiServerProbe* probe)
      : component(std::move(component)), ready_min(ready_min), probe(probe) {}
  std::string component;
  Duration ready_min{};          ///< it serves once it has been Ready for this long
  ApiServerProbe* probe;         ///< asks an API server for its version; null: the version comes from the image
  std::optional<Version> oldest_kubelet;  ///< the oldest kubelet that it has to serve
};
std::optional<Version> oldest_kubelet(const std::vector<client::ObjectPointer>& nodes);
runtime::Task<Instance> instance_of(client::KubernetesClient& client, client::ObjectPointer pod, PodQuestion question);

/// Detects an API server that locks out its own kubelet, which its mirror pod then cannot show. Any other instance is returned unchanged.
runtime::Task<Instance> behind_mirror(client::ObjectPointer pod, Instance instance, PodQuestion question);

}  // namespace skidpad::controllers::version_operator
