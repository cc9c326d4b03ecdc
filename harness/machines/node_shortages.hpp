/// @file node_shortages.hpp
/// Shortages for the programs on a node. Only builds scripts and parses their output; nothing here runs anything.
/// Promise: each undo ends only its own fault. skidpad's own connection to the node stays open. The process that uses up memory is the
/// first that the kernel kills when none is left.
/// Limits: only whole CPUs are occupied; DNS over HTTPS still works; with iptables, IPv4 only.
#pragma once

#include "harness/machines/node_facts.hpp"

namespace skidpad::machines {

/// The fault's name. There is only one shortage of each supply at a time.
std::string shortage_name(Supply of);
/// @param shortage  one that the node supports, according to lacking()
NodeFault shortage_fault(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id);
/// Prints "yes EVIDENCE" or "no EVIDENCE".
std::string shortage_look_script(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id);
ObservedShortage parse_observed_shortage(std::string_view printed);

}  // namespace skidpad::machines
