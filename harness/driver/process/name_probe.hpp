/// @file name_probe.hpp
/// Resolves a name as a program on a machine would, with its network and its /etc/resolv.conf: the witness of a DNS outage.
#pragma once

#include <cstdint>

namespace skidpad::driver::process {

inline constexpr int name_not_found_code = 2;

/// Hidden verb `skidpad node-init --probe-names-of=PID`: asks for the API server's name on the machine of that process.
/// @return  the exit code: 0 if found, name_not_found_code if not, 1 if it could not ask
int probe_names_of(std::int64_t init_host_pid);

}  // namespace skidpad::driver::process
