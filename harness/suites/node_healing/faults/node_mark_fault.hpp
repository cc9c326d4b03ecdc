/// @file node_mark_fault.hpp
/// No fault, but its owner's wish: a Node is marked for the node healer, or gives up its part in a control plane that hosts itself.
/// Promise: only that annotation or label of the named Nodes changes, and heal() puts back what was there.
/// Witness: etcd.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

struct NodeMark {
  std::string annotation;  ///< is set
  std::string label;       ///< is taken away
};

std::unique_ptr<Fault> make_node_mark(Scene scene, NodeMark mark, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
