/// @file component_pod.hpp
/// A component's pod as an instance: its version, whether it serves, and what is wrong with it.
#pragma once

#include "controllers/version_operator/api_server_probe.hpp"
#include "controllers/version_operator/observation.hpp"

namespace skidpad::controllers::version_operator {

inline constexpr char system_namespace[] = "kube-system";

/// The component's own container, not what users put beside it; null if there is none.
const Json& container_of(const Json& pod_spec, const std::string& component);

struct PodQuestion {
  PodQuestion(std::string component, Duration ready_min, ApiServerProbe* probe)
      : component(std::move(component)), ready_min(ready_min), probe(probe) {}
  std::string component;
  Duration ready_min{};          ///< it serves once it has been Ready for so long
  ApiServerProbe* probe;         ///< of an API server: it is asked for its version. null: its image tells
  std::optional<Version> oldest_kubelet;  ///< that it has to serve
};
std::optional<Version> oldest_kubelet(const std::vector<client::ObjectPointer>& nodes);
runtime::Task<Instance> instance_of(client::KubernetesClient& client, client::ObjectPointer pod, PodQuestion question);

/// An API server that locks its own kubelet out keeps its mirror pod from telling of it. Any other instance is returned as it is.
runtime::Task<Instance> behind_mirror(client::ObjectPointer pod, Instance instance, PodQuestion question);

}  // namespace skidpad::controllers::version_operator
