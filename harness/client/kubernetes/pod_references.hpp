/// @file pod_references.hpp
/// Which objects of its namespace a pod names: what its node may read, and what a node's own pods must not name.
#pragma once

#include <set>
#include <string>

#include "harness/runtime/json.hpp"

namespace skidpad::client {

struct PodReferences {
  std::set<std::string> secrets;
  std::set<std::string> config_maps;
  std::set<std::string> claims;  ///< of persistent volumes, those of ephemeral volumes included
};
PodReferences references_of(const Json& pod);

}  // namespace skidpad::client
