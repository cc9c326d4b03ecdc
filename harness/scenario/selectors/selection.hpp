/// @file selection.hpp
/// The checks and defaults for targets with selectors that need no cluster.
#pragma once

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Whether the roles of the target's nodes are known only during the run, which then has to enforce the blast radius.
inline bool is_placed_by_cluster(const Target& target) {
  return target.choice == Target::Choice::selected || target.choice == Target::Choice::own_leader;
}

/// Matches the object's name, with or without its namespace. An empty list matches every object.
bool is_among(const std::vector<std::string>& names, const Json& object);

/// The pods of `cluster_dns` and `kube_proxy`; none for other processes.
std::optional<Target> pods_of_service(std::string_view process);

/// Fills in the target of a fault that names only such a process, and pods of cluster DNS where a fault needs them.
void fill_selector_defaults(Scenario& scenario);

/// Malformed selectors, keys that do not go together, and a missing `target` or `process`.
/// @param origin  the fault's target, with `same_as` followed
std::optional<Problem> check_selections(const Fault& fault, const Target& origin, const std::string& path);

std::optional<Problem> check_label_selector(const std::string& text, const std::string& path);

/// The nodes of the roles in the blast radius.
fault::NodeSet nodes_within_radius(const Scenario& scenario);

}  // namespace skidpad::scenario
