#include "harness/machines/node_addresses.hpp"

#include <sstream>

namespace skidpad::machines {

// kube-ipvs0 has the addresses of all Services. Each pod's device has a link-local address, so those count only beside a global one.
const char* const list_addresses_script =
    R"SH(ip -o addr show scope global 2>/dev/null | while read -r number device family address rest; do
  [ "$device" != kube-ipvs0 ] || continue
  added=0 tunneled=0
  case "$address $rest" in *.*"/32 "* | *"/128 "* | *" secondary "*) added=1 ;; esac
  case $(ip -d -o link show dev "$device" 2>/dev/null) in *" vxlan "* | *" geneve "* | *" ipip "* | *" wireguard "* | *" tun "*) tunneled=1 ;; esac
  echo "source ${address%/*} $added $tunneled"
  [ "$family" != inet6 ] || ip -o -6 addr show dev "$device" scope link | while read -r number device family address rest; do echo "source ${address%/*} 0 $tunneled"; done
done
)SH";

std::vector<NodeAddress> parse_addresses(std::string_view printed) {
  std::vector<NodeAddress> addresses;
  std::istringstream lines{std::string(printed)};
  for (std::string line; std::getline(lines, line);) {
    std::istringstream words(line);
    std::string key;
    NodeAddress one;
    words >> key >> one.address >> one.added >> one.tunneled;
    // Addresses become part of scripts for other nodes, so check their characters.
    if (words && key == "source" && one.address.find_first_not_of("0123456789abcdef.:") == std::string::npos) {
      addresses.push_back(std::move(one));
    }
  }
  return addresses;
}

}  // namespace skidpad::machines
