/// @file stuck.hpp
/// Why an object is not as it should be, down to its pods, their images and the warnings about them.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/history/object_events.hpp"

namespace skidpad::scenario {

/// Waits a few seconds at most; what cannot be read is left out. The result has its subject.
/// @param object  as the API has it
/// @param summary  "" for its title and what readiness_of() says
runtime::Task<history::StuckObject> explain_stuck(client::KubernetesClient& api, client::ResourceType type, Json object,
                                                  std::string summary = "");

}  // namespace skidpad::scenario
