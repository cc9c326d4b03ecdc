/// @file source_lines.hpp
/// Finds the lines of a rendered file in the text template that it came from, which is the file that users open.
#pragma once

#include "harness/catalog/yaml_tree.hpp"

namespace skidpad::catalog {

/// Each entry gets the first source line with its text, from its parent's line on. A line that an action has written gets its parent's.
void trace_to_source(YamlValue& document, std::string_view rendered, std::string_view source);

}  // namespace skidpad::catalog
