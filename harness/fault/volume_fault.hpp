/// @file volume_fault.hpp
/// The claims of certain pods are full, fail or lose their data. Needs volumes that are file systems of skidpad's own.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// The key `volume`.
Key volume_choice();
std::unique_ptr<Fault> make_full_volume(Order order);

}  // namespace skidpad::fault
