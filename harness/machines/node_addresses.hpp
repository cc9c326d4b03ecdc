/// @file node_addresses.hpp
/// The IPv4 and IPv6 addresses from which a node may send to other nodes.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace skidpad::machines {

struct NodeAddress {
  std::string address;
  bool added = false;  ///< secondary or without a subnet, as virtual IPs are
  bool tunneled = false;  ///< its packets travel inside packets of another address
};

inline bool is_ipv6(std::string_view address) { return address.find(':') != std::string_view::npos; }

/// The script only reads.
extern const char* const list_addresses_script;
/// Skips the lines of other scripts.
std::vector<NodeAddress> parse_addresses(std::string_view printed);

}  // namespace skidpad::machines
