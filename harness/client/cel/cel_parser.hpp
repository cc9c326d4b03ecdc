/// @file cel_parser.hpp
/// Text of the Common Expression Language to a tree. Macros are recognised here; names are not looked up.
#pragma once

#include "harness/client/cel/cel_program.hpp"

namespace skidpad::client::cel {

/// Throws CelError with "Syntax error: ...". Depth is bounded.
Node parse_expression(const std::string& text);

}  // namespace skidpad::client::cel
