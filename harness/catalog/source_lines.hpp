/// @file source_lines.hpp
/// Maps the lines of a rendered file back to its text template, which is the file that users open.
#pragma once

#include "harness/catalog/yaml_tree.hpp"

namespace skidpad::catalog {

/// Each entry gets the first source line with its text, searching from its parent's line. An entry that a template action generated gets
/// its parent's line.
void trace_to_source(YamlValue& document, std::string_view rendered, std::string_view source);

}  // namespace skidpad::catalog
