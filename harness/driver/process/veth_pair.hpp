/// @file veth_pair.hpp
/// A substitute for a TAP device where /dev/net/tun cannot be opened: a veth pair, with a packet socket on its far end.
/// Promise: the far end is in a network namespace that only the socket holds, so no machine sees it, and the pair is deleted when the
/// socket closes.
/// Limits: without root, net.core.rmem_max bounds the frames that wait for the switch; the kernel drops the rest.
#pragma once

#include "harness/driver/process/system_call.hpp"

namespace skidpad::driver::process {

/// Creates `device` in the calling thread's network namespace. @return  a non-blocking socket that reads and writes frames as a TAP device
/// does
Result<FileDescriptor> open_veth_pair(const std::string& device);

}  // namespace skidpad::driver::process
