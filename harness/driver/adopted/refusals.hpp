/// @file refusals.hpp
/// Why a run refuses to touch a cluster. Pure. Each function returns "" or one sentence that says what to do.
#pragma once

#include "harness/driver/adopted/cluster_facts.hpp"
#include "harness/machines/inventory.hpp"

namespace skidpad::driver::adopted {

/// Checks only the cluster's names, before any request is sent. @param allowed  the values of --allow-cluster
std::string refuse_by_name(const machines::Inventory& inventory, const std::vector<std::string>& allowed);
/// Checks what the cluster reports. Refuses a different cluster, and a node that is missing, is new, has moved or has another role.
std::string refuse_by_facts(const machines::Inventory& inventory, const ClusterFacts& facts);
/// Like refuse_by_name, without an inventory: either the context's name or the cluster's name counts as confirmation.
std::string refuse_context(const std::string& context, const std::string& cluster, const std::vector<std::string>& allowed);

}  // namespace skidpad::driver::adopted
