/// @file layout.hpp
/// Explains invalid YAML as a person would: which line is indented differently from its neighbours, or lacks its colon.
#pragma once

#include <optional>

#include "harness/scenario/document.hpp"

namespace skidpad::scenario {

/// Checks the lines up to the one where the parser gave up, counted from 1. None if they look right.
std::optional<Refusal> find_layout_trouble(std::string_view text, std::size_t line_of_end);

}  // namespace skidpad::scenario
