/// @file own_lines.hpp
/// A fast path for record lines that look exactly as encode() writes them, as nearly all lines do. It builds no JSON value, and is several
/// times as fast as the strict reader in codec.cpp.
/// Promise: an accepted line gives the same result as in the strict reader. Any other line, valid or not, is declined and left to the
/// strict reader, which reports what is wrong.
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
