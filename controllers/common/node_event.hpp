/// @file node_event.hpp
/// Events on Nodes that must be neither lost nor repeated when a controller crashes.
/// Promise: an Event's name is made from what happened, so it exists once, whoever reports it and however often.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"

namespace skidpad::controllers {

struct NodeEvent {
  std::string node;
  std::string uid;
  std::string occasion;  ///< distinguishes it from other Events of the same node and reason; "worker-2-r1"
  std::string reason;    ///< "RemediationStarted"
  std::string message;
  bool warning = false;
};

/// The Event's name in the namespace `default`.
std::string event_name(const NodeEvent& entry);
/// Returns an error only if a retry may help.
runtime::Task<runtime::Result<void>> report_once(client::KubernetesClient& client, std::string component, NodeEvent entry);

}  // namespace skidpad::controllers
