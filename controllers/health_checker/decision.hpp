/// @file decision.hpp
/// Whether to replace an unhealthy member, and how far a replacement has come (behaviours H6 to H12, and H14). Pure.
/// Promise: every check that selects a member is considered. None of them sees two replacements at once, or a replacement without its
/// quorum.
#pragma once

#include <set>

#include "controllers/health_checker/service.hpp"

namespace skidpad::controllers::health_checker {

/// All services must have been through update_members().
struct Surroundings {
  const Hosts& hosts;
  std::span<const Service> others;  ///< the namespace's other checks
  Duration storm_interval;
};

/// Advances the open replacement, or begins one, or notes why not. Changes only the status.
void decide(Service& service, const Surroundings& around, Moment& moment);

/// The other checks that must not begin a replacement at the same time as this service's open one.
std::set<std::string> rivals_of(const Service& service, const Surroundings& around);

}  // namespace skidpad::controllers::health_checker
