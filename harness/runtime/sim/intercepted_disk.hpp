/// @file intercepted_disk.hpp
/// A machine's disk as one simulated process sees it. The world's CallInterceptor is called for each file that the process reads, writes,
/// renames or removes, and decides the outcome. Listing a directory counts as reading its path with a trailing slash.
/// Promise: a process that is stopped at such a call runs no further, although disk calls never wait.
/// Not intercepted: status(), make_directories() and sync().
#pragma once

#include <memory>

#include "harness/runtime/sim/world.hpp"

namespace skidpad::runtime::sim {

/// @param process  must outlive the disk
std::unique_ptr<Disk> make_intercepted_disk(SimProcess& process);

}  // namespace skidpad::runtime::sim
