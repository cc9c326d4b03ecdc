/// @file clock_fault.hpp
/// The wall clock of machines, or of one program on them, is off by so much, ahead or behind, and later right again. Timers run on as they did.
/// Promise: only the targets' clocks change, at once, and heal() sets them right.
/// Witness: the Lease that the kubelet or the program renews, which carries its time.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

/// @param offset   against the true time; negative is behind
/// @param program  "" for all
std::unique_ptr<Fault> make_clock_fault(Scene scene, Duration offset, std::vector<TargetMachine> targets, std::string program = "");

}  // namespace skidpad::fault
