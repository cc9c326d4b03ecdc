/// @file component_ports.hpp
/// The ports on which a component listens, given its release, image and flags, and the matching ports in skidpad's clusters. Pure.
/// Promise: the ports do not depend on what a health check asks for.
#pragma once

#include "harness/catalog/component_command.hpp"

namespace skidpad::catalog {

struct ServedPort {
  std::int64_t port = 0;
  std::int64_t port_here = 0;
  std::vector<std::string> paths;        ///< health endpoints, which port_here serves too
  std::vector<std::string> other_paths;  ///< also answered with 200
  bool needs_credentials = false;
  bool is_reachable = true;  ///< false: it listens only on the container's loopback address
};

std::vector<ServedPort> served_ports(const ComponentCommand& command);

struct CheckRuling {
  HealthCheck running;  ///< the check to run; unchanged if it has a flaw
  std::string flawed_field, flaw;
  bool has_other_request = false;  ///< `running` asks for the component's health instead of another page
};

/// The check must have a port, and a request line that is empty or well formed.
CheckRuling rule_on_check(const ComponentCommand& command, const HealthCheck& check);

}  // namespace skidpad::catalog
