/// @file node_shaping.hpp
/// Links between nodes that delay packets: netem where they begin, on the sending node, for the receiver's address alone. As scripts and
/// what their output says; nothing here runs anything. Limits: no repeated or reordered packets, since netem does not count them, and a
/// fault without a witness proves nothing; only a network device with the kernel's own queue is changed, since a queue that somebody
/// configured could not be restored; 15 receivers a sender; pods' packets are met where they travel inside the nodes' (VXLAN, Geneve, IP in
/// IP).
#pragma once

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

struct OutgoingLink {
  std::string to;
  std::string address;
  LinkRule rule;  ///< only delay and jitter count
};

inline constexpr const char* shaping_name = "2-shaping";
inline constexpr std::size_t shaped_links_max = 15;

/// All of one sending node, in place of those it had.
NodeFault shaping_fault(const std::vector<OutgoingLink>& links);
/// Prints the queues with their counters.
extern const char* const list_shaping_script;
/// What passed each queue, in the order of the links that shaping_fault() was given.
std::vector<std::uint64_t> parse_shaped_packets(std::string_view printed);

}  // namespace skidpad::machines
