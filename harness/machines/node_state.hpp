/// @file node_state.hpp
/// One node as its backend knows it.
#pragma once

#include "harness/machines/node_facts.hpp"

namespace skidpad::machines {

struct NodeState {
  InventoryNode inventory;
  std::unique_ptr<NodeAccess> access;
  std::unique_ptr<NodeGuardian> guardian;
  NodeFacts facts;
  Neighbours neighbours;
  runtime::Mutex changing;  ///< serializes changes
  bool off = false;
  bool keeps_address = false;  ///< for a container that is off: its engine has pinned its address
  bool gone = false;  ///< its machine was deleted; it is off, too
  std::string power_trouble;  ///< why its management controller is unusable; "" if it works, or if there is none
};
using NodeStates = std::map<std::string, std::unique_ptr<NodeState>>;

}  // namespace skidpad::machines
