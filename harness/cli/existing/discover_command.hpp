/// @file discover_command.hpp
/// `skidpad discover`: the inventory of an existing cluster.
/// Promise: the cluster is only read, and an inventory that somebody may have reviewed is never replaced.
#pragma once

#include <string>

#include "harness/driver/adopted/discovery.hpp"

namespace skidpad::cli {

struct DiscoverCommand {
  driver::adopted::DiscoveryOptions options;
  std::string out;  ///< "" = standard output
};

int discover_cluster(const DiscoverCommand& command);

}  // namespace skidpad::cli
