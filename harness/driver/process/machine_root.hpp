/// @file machine_root.hpp
/// Gives the calling process, the first of a machine, the file system that machine_mounts.hpp plans.
/// Promise: no mount reaches the host. Where the kernel cannot lay the machine's changes over a file system of the host, that one is read-only.
/// On the disk: DIRECTORY/changes holds what the machine has written over the host's files, DIRECTORY/own and DIRECTORY/tmp the rest.
#pragma once

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

/// In new mount, pid and network namespaces.
Result<void> enter_machine_root(const MachineBoot& boot);

/// In a mount namespace of the caller's own: whether changes can be laid over the host's root. @return  an errno, or 0
int try_copy_on_write();

}  // namespace skidpad::driver::process
