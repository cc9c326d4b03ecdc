/// @file rootless_mounts.hpp
/// Adapts a machine's file system to two rules of user namespaces:
/// - A directory with a mount of the host below it cannot be a layer of an overlay, since that would reveal what the mount covers.
/// - An overlay cannot copy a directory of another user to its upper layer, so nothing could be created in it.
#pragma once

#include "harness/driver/process/machine_mounts.hpp"

namespace skidpad::driver::process {

/// Replaces each overlay that the kernel would refuse with a directory of the machine's own, and one mount or link for each entry in it.
Result<std::vector<MachineMount>> split_at_locked_mounts(const std::vector<MachineMount>& plans, const MachineBoot& boot,
                                                         const std::vector<HostMount>& host);

/// Creates directories in the new upper layer over `source`, so that the machine owns them: those directly in `source`, and those that lead
/// to a visible path.
void take_over_directories(const std::string& source, const std::string& layer, const std::vector<std::string>& visible_paths);

}  // namespace skidpad::driver::process
