/// @file container_obstacles.hpp
/// Why no real node can start a container, whatever its image holds. Pure.
#pragma once

#include <optional>
#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::client {

struct ContainerObstacle {
  std::string reason;  ///< as a kubelet reports it, such as InvalidImageName
  std::string message;
};

/// Whether the manifest both forbids root and asks for it.
bool breaks_non_root_policy(const Json& pod_spec, const Json& container);

std::optional<ContainerObstacle> obstacle_to(const Json& pod_spec, const Json& container);

}  // namespace skidpad::client
