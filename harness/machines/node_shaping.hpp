/// @file node_shaping.hpp
/// Delays packets on links between nodes, with netem on the sending node, for the receiver's address only. Only builds scripts and parses
/// their output; nothing here runs anything.
/// Limits: no duplicated or reordered packets, since netem does not count them, and a fault without a witness proves nothing. Only a
/// network device with the kernel's default queue is changed, since a configured queue could not be restored. At most 15 receivers per
/// sender. Pods' packets are delayed only if they are encapsulated in the nodes' packets (VXLAN, Geneve, IP in IP).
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

/// All delayed links of one sending node, replacing its previous ones.
NodeFault shaping_fault(const std::vector<OutgoingLink>& links);
/// Prints the queues with their counters.
extern const char* const list_shaping_script;
/// How many packets passed each queue, in the order of the links that shaping_fault() was given.
std::vector<std::uint64_t> parse_shaped_packets(std::string_view printed);

}  // namespace skidpad::machines
