/// @file node_pod_links.hpp
/// Firewall rules inside the network namespace of one pod of a real node, so that they work with any network plugin and end with the pod.
/// Only builds scripts and parses their output; nothing here runs anything.
#pragma once

#include "harness/client/machines/pod_trouble.hpp"
#include "harness/machines/node_links.hpp"

namespace skidpad::machines {

/// Why the rules below cannot produce this PodTrouble; "" if they can.
std::string why_not_on_real_pod(const PodTrouble& trouble);

/// Runs a script in the network namespace of the pod with that address. Exits with 3 if there is no such pod.
std::string in_pod_network(const std::string& address, const std::string& script);

std::string pod_links_name(const PodTrouble& trouble);
/// Replaces an earlier fault with the same ID.
NodeFault pod_links_fault(LinkTool tool, const PodTrouble& trouble);
/// Sends datagrams that match the rule, because an idle pod sends none, and prints the counters.
std::string pod_links_look_script(LinkTool tool, const PodTrouble& trouble, const std::string& node_address);
ObservedShortage parse_observed_pod_links(std::string_view printed);

}  // namespace skidpad::machines
