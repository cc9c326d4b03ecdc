/// @file node_changes.hpp
/// What a run has changed on the nodes of an existing cluster.
/// Promise: what an upgrade may explain is reported in a group of its own, and the judge decides whether it does.
#pragma once

#include <set>

#include "harness/cluster/cluster_plan.hpp"
#include "harness/cluster/node_settings.hpp"
#include "harness/driver/adopted/cluster_facts.hpp"
#include "harness/machines/node_backend.hpp"

namespace skidpad::driver::adopted {

using SettingsOfNodes = std::map<std::string, cluster::NodeSettings>;
/// By the group that the `cleanup` event lists them in.
using NodeChanges = std::map<std::string, std::vector<std::string>>;

inline constexpr char unexpected_changes[] = "changes_to_nodes_and_namespaces";

enum class Upgrader : std::uint8_t {
  none,
  version_operator,
  owner
};

/// @param before  null for a machine that was installed during the run; there, only what skidpad's faults leave counts
NodeChanges changes_on_node(const machines::NodeSnapshot* before, const machines::NodeSnapshot& after, Upgrader upgrader,
                            const machines::Distribution& distribution = {});

/// Maps each Node that is gone to the new, Ready Node with the same roles that has replaced it, if there is one.
std::map<std::string, std::string> successors(const std::vector<cluster::NodePlan>& before, std::vector<NodeFacts> now);

/// Nodes of deleted machines, and new Nodes that are cordoned or have a taint of skidpad's.
std::vector<std::string> left_by_replacements(const SettingsOfNodes& before, const SettingsOfNodes& after,
                                              const std::set<std::string>& deleted_machines);

}  // namespace skidpad::driver::adopted
