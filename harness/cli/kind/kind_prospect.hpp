/// @file kind_prospect.hpp
/// Predicts the cluster that kind would create, and whether a scenario applies to it, before minutes are spent on creating it.
/// Promise: only reads.
/// Limits: what only the nodes can show, such as a kernel without netem, is found once they exist.
#pragma once

#include "harness/cli/kind/kind_cluster.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

/// The cluster as skidpad would discover it after its creation.
cluster::ExistingCluster kind_cluster_to_be(const Installation& installation, const KindOptions& options);
/// Why no kind cluster supports the scenario's faults; "" if one does.
std::string never_on_kind(const scenario::Scenario& scenario);

}  // namespace skidpad::cli
