/// @file netlink.hpp
/// Requests that change the devices, addresses and routes of the calling thread's network namespace (rtnetlink).
#pragma once

#include <cstdint>
#include <string>

#include "harness/runtime/result.hpp"

namespace skidpad::runtime::netlink {

template <class Plain>
std::string bytes(const Plain& value) {
  return {reinterpret_cast<const char*>(&value), sizeof value};
}
std::string attribute(std::uint16_t type, const std::string& payload);
/// The start of a request about a device.
std::string link_named(const std::string& device);

/// @param doing  begins the text of an error
Result<void> request(std::uint16_t type, int flags, const std::string& body, const std::string& doing);
/// @param setting  of IPv4, such as IPV4_DEVCONF_FORWARDING
Result<void> switch_on(const std::string& device, std::uint16_t setting);
/// Creates `device` in this namespace, and `peer` in the namespace of that descriptor.
Result<void> create_veth_pair(const std::string& device, const std::string& peer, int peer_namespace);

}  // namespace skidpad::runtime::netlink
