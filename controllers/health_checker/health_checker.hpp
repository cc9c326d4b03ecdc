/// @file health_checker.hpp
/// The health checker's program: it has containers checked by agents, and replaces those that all of them find down.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::health_checker {

runtime::Task<int> health_checker_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

/// The CustomResourceDefinition of HealthCheck.
Json health_check_definition();

}  // namespace skidpad::controllers::health_checker
