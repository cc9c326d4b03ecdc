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
/// Not recursive: mounts below `source` are left out. Devices on the mount cannot be opened.
Result<void> bind_mount(const std::string& source, const std::string& target, Access access);
/// Applies the same protection to an existing mount.
Result<void> protect_mount(const std::string& target, Access access);

/// Creates a /dev with null, zero, random and the like, and with its own terminals and shared memory.
/// @param host_devices  the path of the host's /dev
Result<void> make_own_devices(const std::string& host_devices);

/// Mounts all of /proc that is not about a process read-only.
Result<void> protect_kernel_settings();

/// Drops, for this process and its descendants, the capabilities that reach beyond the machine's namespaces, such as mounting, creating
/// devices, loading modules, setting the clock or rebooting. The right to mount stays only in the inheritable set. The next program that
/// root executes gets it, unless hand_no_capability_down() is called first.
Result<void> give_up_capabilities();

}  // namespace skidpad::driver::process
