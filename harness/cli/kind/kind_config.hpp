/// @file kind_config.hpp
/// The configuration from which kind creates a cluster: a file of kind-configs/, with a scenario's timers.
#pragma once

#include "harness/cli/installation.hpp"
#include "harness/cluster/cluster_plan.hpp"

namespace skidpad::cli {

/// Scenarios with the same shape can share a cluster.
struct KindShape {
  std::string release;  ///< the tag of the node image; "" = the default
  cluster::TopologyType topology = cluster::TopologyType::overlapping_planes;
  std::string profile = "kind";    ///< of the timers
  std::size_t control_planes = 0;  ///< 0 = the nodes are those of the file
  std::size_t workers = 0;
  std::size_t zones = 0;
  friend auto operator<=>(const KindShape&, const KindShape&) = default;
};

/// The default profile for a cluster that is upgraded.
inline constexpr char upgrade_profile[] = "upgrade";

/// The folder kind-configs/.
std::string kind_folder(const Installation& installation);

/// The profile's timers, but never shorter than real nodes can keep up with.
history::Timers kind_timers(const std::string& profile);

/// @param minor  of Kubernetes on the nodes, or a lower bound if that is not known
Json kind_config(const Installation& installation, const KindShape& shape, int minor);

}  // namespace skidpad::cli
