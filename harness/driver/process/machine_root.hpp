/// @file machine_root.hpp
/// Gives the calling process, the first of a machine, the file system that machine_mounts.hpp plans.
/// Promise: no mount reaches the host. If the kernel cannot overlay a host file system with the machine's changes, that file system is
/// read-only.
/// On the disk: DIRECTORY/changes holds what the machine has written over the host's files, DIRECTORY/own and DIRECTORY/tmp the rest.
#pragma once

#include "harness/driver/process/machine_boot.hpp"

namespace skidpad::driver::process {

/// Call in new mount, pid and network namespaces.
Result<void> enter_machine_root(const MachineBoot& boot);

/// Shows `files` at `target`, and keeps what is written there in `changes`. Creates the last two.
Result<void> mount_copy_on_write(const std::string& files, const std::string& changes, const std::string& target);

/// In new mount and pid namespaces: whether a machine can have mounts and a /proc of its own.
Result<void> try_own_mounts();
/// In a new mount namespace: whether changes can be laid over the host's files.
Result<void> try_copy_on_write();

}  // namespace skidpad::driver::process
