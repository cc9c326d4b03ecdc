/// @file batch_gate.hpp
/// When an upgrade to a template may go on to its next batch (behaviour H15), for the catalog controller and the version operator. Pure.
/// Promise: an instance passes only if the HealthCheck's status is about its present spec and about this very pod, and says `healthy`.
#pragma once

#include <map>

#include "harness/client/kubernetes/object.hpp"

namespace skidpad::controllers {

/// Why an instance does not count as healthy, such as "is initializing by HealthCheck web on port 80"; "" if it does.
/// @param check  null if the HealthCheck is missing
/// @param uid    of the pod; "" for a kubelet, which has its node's name
/// @param containers  the pod's containerStatuses, if they are known
std::string why_not_healthy(const Json& check, const std::string& name, const std::string& uid, const Json& containers = nullptr);

/// What a template says about a component of a release.
struct ComponentGate {
  std::string component;
  Json nodes;  ///< a LabelSelector of the nodes that it applies to
  std::vector<std::string> flags;
  std::string check;             ///< name of its HealthCheck in kube-system; "" for none
  runtime::Duration interval{};  ///< between two batches
  runtime::Duration patience{};  ///< how much longer than the progress deadline a batch may take
};

/// The catalog controller's instructions to the version operator, in an annotation of the ClusterVersion.
struct TemplateOrder {
  std::string version;                                      ///< of the template
  std::map<std::string, std::vector<ComponentGate>> gates;  ///< by release
  std::map<std::string, std::size_t> scales;                ///< of the components that do not run on every control-plane node
};
inline constexpr char template_order_annotation[] = "skidpad.dev/template-order";
/// Empty if the ClusterVersion has no such annotation.
TemplateOrder template_order_of(const Json& cluster_version);
std::string to_annotation(const TemplateOrder& order);

bool selects_labels(const Json& label_selector, const Json& object);

}  // namespace skidpad::controllers
