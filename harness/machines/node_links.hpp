/// @file node_links.hpp
/// Links between nodes, cut or made lossy where they end: the receiving node drops what comes from the sender's addresses, those of its
/// pods included. As scripts and what their output says; nothing here runs anything. Promise: the way by which we reach the node stays
/// open; the rules are in a table (iptables: a chain) of the run's own, and go with it.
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

/// What a node drops when it sends. A load balancer hides the sender's address, so the control plane cannot drop that.
struct BalancerLink {
  std::string to;                   ///< the node for whose link the packets are counted
  std::set<std::string> addresses;  ///< of the load balancer
  LinkRule rule;                    ///< only cut, loss and bandwidth count
  friend bool operator==(const BalancerLink&, const BalancerLink&) = default;
};

/// Among the counters, BalancerLink::to has this in front.
inline constexpr char outgoing_mark = '>';

inline constexpr const char* links_name = "2-links";

/// All rules of one receiving node, in place of those it had.
/// @param ssh_connection  "CLIENT PORT SERVER PORT" as sshd says it; "" if the node is not reached over its network
NodeFault links_fault(LinkTool tool, const std::string& run_id, const std::vector<IncomingLink>& links, const std::string& ssh_connection,
                      const BalancerLink& outgoing = {});
/// Rules that count the packets that `match` selects under the name `label`, and drop those that the rule asks for.
std::string nft_drops(const std::string& match, const std::string& label, const LinkRule& rule);
std::string iptables_drops(const std::string& match, const std::string& label, const LinkRule& rule);
/// Without rules, it removes the chain.
std::string set_chain_script(const std::string& program, const std::string& hook, const std::string& chain, const std::string& rules);
/// Succeeds if there is none afterwards; whether there was one does not matter.
std::string remove_nft_table_script(const std::string& table);
/// Prints the rules with their counters.
std::string list_links_script(LinkTool tool, const std::string& run_id);

/// What rules counted, by sender, from the output of list_links_script(), of a fault that replaced rules, or of its undo.
std::map<std::string, LinkCounters> parse_link_counters(std::string_view printed);

/// For the sender of a cut link: sends a datagram to the receiver's main address, and to those others that it has a route to. Needs bash or
/// nc.
std::string probe_links_script(const std::string& main_address, const std::vector<std::string>& addresses);
/// Whether such a datagram got past the rules, from the output of list_links_script().
bool has_leaked(std::string_view printed);

/// For each address: "via ADDRESS" and the routes that lead through it.
std::string list_routes_script(const std::vector<std::string>& addresses);
/// By address: the address itself, and the networks behind it; never the default route.
std::map<std::string, std::vector<std::string>> parse_routes(std::string_view printed);

}  // namespace skidpad::machines
