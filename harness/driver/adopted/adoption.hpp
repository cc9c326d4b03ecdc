/// @file adoption.hpp
/// From an inventory to a driver whose cluster looks to the harness as if it had made it.
/// Promise: an error means that nothing was changed, neither in the API nor on any node. Each begins with what is refused and ends with
/// what mends it.
#pragma once

#include "harness/driver/adopted/adopted_driver.hpp"

namespace skidpad::driver::adopted {

/// Of a cluster that was made for this command.
struct MadeCluster {
  std::string directory;   ///< goes with it, and takes the place of the state directory
  history::Timers timers;  ///< those of skidpad's controllers and workload count; the rest is read from the cluster
};

struct AdoptionOptions {
  machines::Inventory inventory;      ///< its paths are absolute
  std::vector<std::string> allowed;   ///< --allow-cluster
  std::string driver_name = "remote";
  std::string skidpad;                ///< this program's path
  std::string state_directory;        ///< for what is written down before it is done
  std::optional<MadeCluster> made;
  std::uint64_t seed = 1;
  bool dry_run = false;               ///< nodes are read, and shown what would be done
  std::function<void(const std::string& node, const std::string& command)> show;
};

/// In the state directory of a cluster of `skidpad up`: the process that ran the newest scenario on it.
inline constexpr char run_owner_file[] = "run-owner";

/// Blocks the calling thread. Of a cluster of `skidpad up` it enters the network.
Result<std::unique_ptr<AdoptedDriver>> adopt(AdoptionOptions options);

}  // namespace skidpad::driver::adopted
