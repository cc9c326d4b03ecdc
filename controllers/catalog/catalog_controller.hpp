/// @file catalog_controller.hpp
/// The program catalog: follows catalogs of cluster templates, shows the administrator which versions are on offer, and has the version
/// operator upgrade the cluster to the chosen one.
/// Promise: a cluster is never sent to a version that it is not offered. While a catalog is unreachable, its last good state is used.
#pragma once

#include "harness/runtime/runtime.hpp"

namespace skidpad::controllers::catalog {

runtime::Task<int> catalog_main(runtime::Runtime& runtime, std::vector<std::string> arguments);

}  // namespace skidpad::controllers::catalog
