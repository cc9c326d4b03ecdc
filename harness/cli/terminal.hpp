/// @file terminal.hpp
/// The terminal that people look at, if there is one.
#pragma once

#include <cstddef>

namespace skidpad::cli {

/// The columns that a line may fill; 79 if unknown. One column stays free, because a terminal wraps when its row is full.
/// Queried for each line, because windows can be resized.
std::size_t columns_of_terminal(int descriptor);

}  // namespace skidpad::cli
