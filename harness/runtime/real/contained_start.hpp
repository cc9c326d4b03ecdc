/// @file contained_start.hpp
/// Starting a process on a machine whose kubelet may mount, and whose containers may not.
#pragma once

#include <functional>

#include "harness/runtime/process.hpp"

namespace skidpad::runtime {

/// A program run as root gets the capabilities of the bounding set and the inheritable set. This empties the inheritable set of the calling
/// thread.
void hand_no_capability_down();

/// Calls `start` so that the process which it starts inherits no capability, and has the spec's `run_folder`. If the folder cannot be
/// mounted, the process starts without it. mounting_process.hpp describes the one exception.
void start_contained(const ProcessSpec& spec, const std::function<void()>& start);

}  // namespace skidpad::runtime
