/// @file settings.hpp
/// The health checker's own settings. Those of a single check are in its HealthCheck.
#pragma once

#include "harness/runtime/time.hpp"

namespace skidpad::controllers::health_checker {

using runtime::Duration;
using runtime::WallTime;

inline constexpr const char* program = "health-checker";

struct Settings {
  Duration ping_interval = std::chrono::seconds(5);
  Duration host_remove_delay = std::chrono::seconds(-1);  ///< negative: Nodes are never deleted
  Duration storm_interval = std::chrono::minutes(1);
};

}  // namespace skidpad::controllers::health_checker
