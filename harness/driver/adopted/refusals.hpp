/// @file refusals.hpp
/// Why a run keeps its hands off a cluster. Pure; each answer is "" or one sentence that says what to do.
#pragma once

#include "harness/driver/adopted/cluster_facts.hpp"
#include "harness/machines/inventory.hpp"

namespace skidpad::driver::adopted {

/// By its names alone, before it is asked anything. @param allowed  the words of --allow-cluster
std::string refuse_by_name(const machines::Inventory& inventory, const std::vector<std::string>& allowed);
/// By what the cluster says of itself: another cluster, a node that is missing, new or elsewhere, or plays another role.
std::string refuse_by_facts(const machines::Inventory& inventory, const ClusterFacts& facts);
/// As refuse_by_name, where there is no inventory: either of the kubeconfig's two names confirms.
std::string refuse_context(const std::string& context, const std::string& cluster, const std::vector<std::string>& allowed);

}  // namespace skidpad::driver::adopted
