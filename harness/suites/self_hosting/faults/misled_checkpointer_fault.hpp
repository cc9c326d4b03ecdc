/// @file misled_checkpointer_fault.hpp
/// The checkpointers of the targets get wrong answers from every API server, and nobody else does.
/// Promise: nothing but those answers changes, and heal() ends them. Needs skidpad's own kube-apiserver.
/// Witness: the API servers' count of those whom they misled.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// Which answers a checkpointer gets.
struct Misleading {
  std::string lists;            ///< a query that is added to those of its lists
  bool objects = false;         ///< whether single objects are found
  bool before_newest = false;   ///< lists are as they were before the newest pod of its node came
};

std::unique_ptr<Fault> make_misled_checkpointer(Scene scene, Misleading how, std::vector<TargetMachine> targets);

/// For kinds of faults that are about the checkpointer.
std::optional<Objection> needs_checkpoints(const Circumstances& circumstances);

}  // namespace skidpad::fault
