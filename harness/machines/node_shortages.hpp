/// @file node_shortages.hpp
/// What programs on a node can be short of, as scripts and what their output says; nothing here runs anything.
/// Promise: each undo ends what its own fault began; the way by which we reach the node stays open; who takes memory is the first that the
/// kernel ends when there is none left. Limits: whole processors; a name server that speaks only HTTPS is still heard; with iptables, IPv4
/// only.
#pragma once

#include "harness/machines/node_facts.hpp"

namespace skidpad::machines {

/// One of each supply at a time.
std::string shortage_name(Supply of);
/// @param shortage  of something that the node can be short of, by lacking()
NodeFault shortage_fault(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id);
/// Prints "yes EVIDENCE" or "no EVIDENCE".
std::string shortage_look_script(const Shortage& shortage, const NodeFacts& facts, const std::string& run_id);
ShortageSight parse_shortage_sight(std::string_view printed);

}  // namespace skidpad::machines
