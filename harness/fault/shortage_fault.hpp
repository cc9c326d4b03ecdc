/// @file shortage_fault.hpp
/// For a while, programs on the targets are short of something: name resolution, CPU, memory, images or their container runtime.
/// Promise: heal() ends the shortage on every target that still exists, and continues with the other targets after an error.
/// Needs from the driver: the capability for each kind. Witness: a check of the machine, by another mechanism than the one that caused the
/// shortage.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

std::unique_ptr<Fault> make_shortage_fault(Scene scene, client::machines::Shortage shortage, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
