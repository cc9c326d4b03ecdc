/// @file own_lines.hpp
/// Reads lines of a record that look exactly as encode() writes them, without a JSON value in between: several times as quick as the strict
/// reader in codec.cpp, and nearly all lines are such. Promise: what is taken reads as that one reads it. All else is declined, be it right
/// or wrong, and left to that one, which says what is wrong.
#pragma once

#include <string_view>

#include "harness/history/record.hpp"

namespace skidpad::history {

/// @param line  without its newline
/// @return      false if declined; the item is then unspecified
[[nodiscard]] bool read_own_line(std::string_view line, Operation& operation);
[[nodiscard]] bool read_own_line(std::string_view line, Event& event);
[[nodiscard]] bool read_own_line(std::string_view line, MetricSample& sample);

}  // namespace skidpad::history
