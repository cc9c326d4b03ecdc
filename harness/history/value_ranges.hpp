/// @file value_ranges.hpp
/// A sorted list of integers as short text: "1..3 3 7" is 1, 2, 3, 3, 7.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

namespace skidpad::history {

inline constexpr std::size_t range_values_max = 32 << 20;

std::string to_ranges(std::span<const std::int64_t> sorted);
/// None if the text has another form, or holds more than range_values_max values.
std::optional<std::vector<std::int64_t>> parse_ranges(std::string_view text);

}  // namespace skidpad::history
