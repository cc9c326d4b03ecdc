/// @file node_links.hpp
/// Cuts links between nodes, or makes them lossy, at the receiving end: the receiver drops packets from the sender's addresses, including
/// those of its pods. Only builds scripts and parses their output; nothing here runs anything.
/// Promise: skidpad's own connection to the node stays open. The rules are in the run's own table (iptables: chain), and are removed with
/// it.
#pragma once

#include "harness/machines/node_guardian.hpp"

namespace skidpad::machines {

enum class LinkTool {
  none,
  nft,
  iptables
};

struct IncomingLink {
  std::string from;
  std::vector<std::string> addresses;  ///< addresses and networks of both families: the sender's and what is routed through it
  LinkRule rule;                       ///< only cut, loss and bandwidth count
};

/// Outgoing packets that a node drops. A load balancer hides the sender's address, so the control plane cannot drop them on arrival.
struct BalancerLink {
  std::string to;                   ///< the node for whose link the packets are counted
  std::set<std::string> addresses;  ///< of the load balancer
  LinkRule rule;                    ///< only cut, loss and bandwidth count
  friend bool operator==(const BalancerLink&, const BalancerLink&) = default;
};

/// In the counters' names, this is the prefix of BalancerLink::to.
inline constexpr char outgoing_mark = '>';

inline constexpr const char* links_name = "2-links";

/// All rules of one receiving node, replacing its previous ones.
/// @param ssh_connection  "CLIENT PORT SERVER PORT" as sshd reports it; "" if the node is not reached over its network
NodeFault links_fault(LinkTool tool, const std::string& run_id, const std::vector<IncomingLink>& links, const std::string& ssh_connection,
                      const BalancerLink& outgoing = {});
/// Rules that count the packets that `match` selects under the name `label`, and drop those that the rule asks for.
std::string nft_drops(const std::string& match, const std::string& label, const LinkRule& rule);
std::string iptables_drops(const std::string& match, const std::string& label, const LinkRule& rule);
/// Without rules, it removes the chain.
std::string set_chain_script(const std::string& program, const std::string& hook, const std::string& chain, const std::string& rules);
/// Succeeds if the table does not exist afterwards, whether or not it existed before.
std::string remove_nft_table_script(const std::string& table);
/// Prints the rules with their counters.
std::string list_links_script(LinkTool tool, const std::string& run_id);

/// The rules' counters by sender. Parses the output of list_links_script(), of a fault that replaced rules, or of its undo.
std::map<std::string, LinkCounters> parse_link_counters(std::string_view printed);

/// For the sender of a cut link: sends a datagram to the receiver's main address, and to each of its other addresses that the sender has a
/// route to. Needs bash or nc.
std::string probe_links_script(const std::string& main_address, const std::vector<std::string>& addresses);
/// Whether such a datagram got past the rules, from the output of list_links_script().
bool has_leaked(std::string_view printed);

/// For each address: "via ADDRESS" and the routes that lead through it.
std::string list_routes_script(const std::vector<std::string>& addresses);
/// By address: the address itself, and the networks behind it; never the default route.
std::map<std::string, std::vector<std::string>> parse_routes(std::string_view printed);

}  // namespace skidpad::machines
