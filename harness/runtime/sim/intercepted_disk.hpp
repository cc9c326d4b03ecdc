/// @file intercepted_disk.hpp
/// A machine's disk as one simulated process sees it: the world's CallInterceptor hears of each file that it reads, writes, renames or
/// removes, and decides what becomes of that. Promise: a process that is stopped at such a call runs no further, although a disk never
/// makes it wait. Not intercepted: status(), make_directories() and sync(). To list a directory is to read its path with a slash at the
/// end.
#pragma once

#include <memory>

#include "harness/runtime/sim/world.hpp"

namespace skidpad::runtime::sim {

/// @param process  outlives it
std::unique_ptr<Disk> make_intercepted_disk(SimProcess& process);

}  // namespace skidpad::runtime::sim
