/// @file kind_prospect.hpp
/// What kind would make, and whether a scenario would say anything of it: told before minutes go into a cluster.
/// Promise: reads only. Limits: what only the nodes can tell, such as a kernel without netem, comes out once they are there.
#pragma once

#include "harness/cli/kind_cluster.hpp"
#include "harness/cluster/existing_cluster.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::cli {

/// As skidpad would find it once it is there.
cluster::ExistingCluster kind_cluster_to_be(const Installation& installation, const KindOptions& options);
/// Why no cluster of kind can have the scenario's faults; "" if it can.
std::string never_on_kind(const scenario::Scenario& scenario);

}  // namespace skidpad::cli
