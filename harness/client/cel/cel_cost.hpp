/// @file cel_cost.hpp
/// The runtime cost of calls, counted as in cel-go. Most cost 1; the cost of a call that traverses a string or list grows with its length.
#pragma once

#include "harness/runtime/json.hpp"

namespace skidpad::client::cel {

/// @param operands  of a function, or a method's target and arguments
std::uint64_t cost_of_call(const std::string& name, const std::vector<Json>& operands);
/// What one step of a macro's loop costs beside the expression in it.
std::uint64_t cost_of_step(const std::string& macro);

}  // namespace skidpad::client::cel
