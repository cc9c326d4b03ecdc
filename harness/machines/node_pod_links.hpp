/// @file node_pod_links.hpp
/// Firewall rules inside the network namespace of one pod of a real node, so that they work with any network plugin and end with the pod.
/// As scripts and what their output says; nothing here runs anything.
#pragma once

#include "harness/client/machines/pod_trouble.hpp"
#include "harness/machines/node_links.hpp"

namespace skidpad::machines {

/// "" if the rules below can do it.
std::string why_not_on_real_pod(const PodTrouble& trouble);

/// Runs a script in the network of the pod with that address. It exits with 3 if there is none.
std::string in_pod_network(const std::string& address, const std::string& script);

std::string pod_links_name(const PodTrouble& trouble);
/// In place of an earlier one of that ID.
NodeFault pod_links_fault(LinkTool tool, const PodTrouble& trouble);
/// Sends datagrams that the rule is for, because an idle pod sends none, and prints the counters.
std::string pod_links_look_script(LinkTool tool, const PodTrouble& trouble, const std::string& node_address);
ShortageSight parse_pod_links_sight(std::string_view printed);

}  // namespace skidpad::machines
