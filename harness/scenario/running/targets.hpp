/// @file targets.hpp
/// From a target by role to the machines it means at this moment.
#pragma once

#include "harness/cluster/cluster_plan.hpp"
#include "harness/fault/fault.hpp"
#include "harness/runtime/random.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

bool plays(const cluster::NodePlan& node, Role role);

/// What the choice depends on besides the plan.
struct Situation {
  std::vector<std::string> nodes_with_workload;
  std::vector<std::string> installed_pods;  ///< keys of those that are Ready, if they are the workload
  std::optional<std::string> etcd_leader;
  std::vector<std::string> managed_etcd;             ///< nodes with a member of the etcd operator's cluster
  std::optional<std::string> managed_etcd_leader;
  std::function<std::string(const std::string& lease)> lease_holder;  ///< its node, or ""
  std::vector<fault::TargetMachine> new_workers;            ///< targets that the plan does not know, the latest last
  std::vector<fault::TargetMachine> replacements;           ///< workers that came in place of planned ones: hit when no planned one fits any more
  std::map<std::string, std::vector<std::string>> earlier;  ///< nodes of faults made before, by name
  std::function<std::vector<client::ObjectPointer>(const std::string& controller)> own_pods;  ///< its leader first; null before they are installed
  std::set<std::string> gone;                               ///< nodes of the plan without a machine: nobody can mean them any more
};

/// In plan order. Errors: not_found if nothing fits now (no leader known).
runtime::Result<std::vector<fault::TargetMachine>> resolve_target(const Target& target, const cluster::ClusterPlan& plan, const Situation& situation,
                                                                  runtime::Random& random);

}  // namespace skidpad::scenario
