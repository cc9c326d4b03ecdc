/// @file adoption.hpp
/// Turns an inventory into a driver, whose cluster looks to the harness like one that it created.
/// Promise: an error means that nothing was changed, neither in the API nor on any node. Each error begins with what is refused and ends
/// with how to fix it.
#pragma once

#include "harness/driver/adopted/adopted_driver.hpp"

namespace skidpad::driver::adopted {

/// Describes a cluster that was created for this command.
struct MadeCluster {
  std::string directory;   ///< deleted with the cluster; used instead of the state directory
  history::Timers timers;  ///< only the timers of skidpad's controllers and workload are used; the rest are read from the cluster
};

struct AdoptionOptions {
  machines::Inventory inventory;      ///< its paths are absolute
  std::vector<std::string> allowed;   ///< --allow-cluster
  std::string driver_name = "remote";
  std::string skidpad;                ///< this program's path
  std::string state_directory;        ///< where changes are recorded before they are made
  std::optional<MadeCluster> made;
  std::uint64_t seed = 1;
  bool dry_run = false;               ///< nodes are only read; changes are printed instead of made
  std::function<void(const std::string& node, const std::string& command)> show;
};

/// In the state directory of a cluster of `skidpad up`: the process that ran the newest scenario on it.
inline constexpr char run_owner_file[] = "run-owner";

/// Blocks the calling thread. For a cluster of `skidpad up`, enters the cluster's network.
Result<std::unique_ptr<AdoptedDriver>> adopt(AdoptionOptions options);

}  // namespace skidpad::driver::adopted
