/// @file address_plan.hpp
/// The addresses of machines in the networks that skidpad creates. A /16 network holds 250 machines, at <prefix>.1.N, and a /24 for each
/// machine's pods (pod_cidr_of). Further machines are in the following /16 networks.
#pragma once

#include <cstddef>
#include <string>

namespace skidpad::client::machines {

inline constexpr std::size_t machines_per_network = 250;

/// ("10.240", 0) -> "10.240.1.1"; ("10.240", 250) -> "10.241.1.1".
/// @param prefix  the first two bytes of the first network
inline std::string machine_address(const std::string& prefix, std::size_t index) {
  const std::size_t second = prefix.find('.') + 1;
  return prefix.substr(0, second) + std::to_string(std::stoul(prefix.substr(second)) + index / machines_per_network) + ".1." +
         std::to_string(index % machines_per_network + 1);
}

}  // namespace skidpad::client::machines
