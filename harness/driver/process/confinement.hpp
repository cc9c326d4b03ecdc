/// @file confinement.hpp
/// Keeps a machine's programs, which run as root, away from the host's devices and kernel, as a container runtime does.
/// Limits: a guard against mistakes, not against attacks: system calls are not filtered, and under root there is no user namespace.
#pragma once

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

enum class Access {
  read_only,
  read_and_write
};
/// Without what is mounted below `source`. Devices on it cannot be opened.
Result<void> bind_mount(const std::string& source, const std::string& target, Access access);
/// The same for a mount that is there.
Result<void> protect_mount(const std::string& target, Access access);

/// A /dev with null, zero, random and the like, and terminals and shared memory of its own. @param host_devices  where the host's /dev is
/// to be seen
Result<void> make_own_devices(const std::string& host_devices);

/// Mounts all of /proc that is not about a process read-only.
Result<void> protect_kernel_settings();

/// For this process and all that it starts: those that reach beyond the machine's namespaces, such as to mount, make devices, load modules,
/// set the clock or reboot. The right to mount stays in the inheritable set alone, which the next program of root gets unless
/// hand_no_capability_down() comes first.
Result<void> give_up_capabilities();

}  // namespace skidpad::driver::process
