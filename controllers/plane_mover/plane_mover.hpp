/// @file plane_mover.hpp
/// The program that moves a cluster between deployment types (docs/controllers/planes.md).
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::plane_mover {

runtime::Task<int> plane_mover_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::plane_mover
