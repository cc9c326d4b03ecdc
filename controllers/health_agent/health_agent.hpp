/// @file health_agent.hpp
/// The health agent of one host. It checks the containers that the health checker assigns to it, reports on them, and recreates those that
/// run on its host.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::health_agent {

runtime::Task<int> health_agent_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::health_agent
