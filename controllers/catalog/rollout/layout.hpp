/// @file layout.hpp
/// One version of a template, divided into the parts that an upgrade changes one after the other. Pure.
#pragma once

#include "controllers/common/batch_gate.hpp"
#include "harness/catalog/blueprint.hpp"

namespace skidpad::controllers::catalog {

namespace templates = ::skidpad::catalog;

/// Rancher's defaults.
struct Batches {
  std::size_t size = 1;
  runtime::Duration interval = std::chrono::seconds(2);
  bool starts_first = false;
};

/// A component, or another service.
struct Part {
  std::string name;     ///< of the component, or of the service's objects
  std::string service;  ///< as the template calls it
  bool is_component = false;
  std::vector<ComponentGate> gates;  ///< one; for kubelets, one for the workers and one for the other nodes
  std::vector<Json> objects;
  Batches batches;

  /// Whether instances are replaced one at a time, regardless of the batch size (behaviours U1, U15).
  bool goes_one_by_one() const { return name == "etcd" || name == "kube-apiserver"; }
  /// Null if it has none.
  const Json& object(std::string_view kind) const;
  /// The Deployment or DaemonSet of a service; null for a component.
  const Json& workload() const;
  const ComponentGate& gate_on(const Json& node) const;
};

struct Layout {
  templates::Blueprint blueprint;
  std::vector<Part> parts;  ///< all six components, whether the template names them or not, and then the other services

  /// The part has no objects if this version lacks it.
  Part part(const std::string& name) const;
};

/// The components whose images the version operator replaces, in its order.
inline constexpr const char* released_parts[] = {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy"};
/// The components that may run on fewer nodes than the API server.
inline constexpr const char* placed_parts[] = {"kube-controller-manager", "kube-scheduler"};

Layout layout_of(templates::Blueprint blueprint);
/// The settings of this version that a cluster does not apply, as "SERVICE: FIELD, FIELD (REASON)".
/// @param answers, release  the cluster's current ones
std::vector<std::string> not_taken_of(const Layout& layout, const templates::Answers& answers, const std::string& release);

}  // namespace skidpad::controllers::catalog
