/// @file user_namespace.hpp
/// Gives an ordinary user the capabilities that machines need, in a user namespace where that user is root.
/// Limits: only one user and one group are mapped. A process must have a single thread to enter, and cannot leave.
#pragma once

#include <cstdint>

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

/// Whether this process may create namespaces and network devices as it is.
bool is_privileged();
/// Whether it runs in another user namespace than the host's: ours, or that of a rootless container.
bool in_user_namespace();

/// Enters a new user namespace, unless the process is privileged already.
Result<void> become_privileged();
/// Enters the user namespace of another process, unless this one is privileged already. Its network and mounts stay the same.
Result<void> share_privileges_of(std::int64_t pid);

}  // namespace skidpad::driver::process
