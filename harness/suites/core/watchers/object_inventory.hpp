/// @file object_inventory.hpp
/// Lists the objects in the API before the faults and after the recovery, for the guarantee objects_preserved.
#pragma once

#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/suites/core/events.hpp"

namespace skidpad::scenario {

runtime::Task<runtime::Result<suites::core::Inventory>> take_inventory(client::KubernetesClient& api,
                                                                       std::vector<client::ResourceType> more);

}  // namespace skidpad::scenario
