/// @file hog_fault.hpp
/// A program inside a container takes memory or CPU time, which counts against the container's limits. It needs /bin/sh, grep and, for
/// memory, dd there. Promise: the program ends with the fault, and when skidpad is killed. It is not started again in a container that has
/// restarted.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// By the key `size` or `used`.
std::unique_ptr<Fault> make_memory_hog(Order order);
/// By the key `load`.
std::unique_ptr<Fault> make_processor_hog(const Order& order);

}  // namespace skidpad::fault
