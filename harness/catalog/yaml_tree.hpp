/// @file yaml_tree.hpp
/// A YAML file as a tree of texts, each with its line: what templates are read from, and written as once they are filled in.
/// Promise: nothing is converted, so a version 1.10 stays 1.10; whatever parse_yaml() of the runtime refuses is refused here in its words.
/// As go-yaml does, it follows aliases and merge keys (<<), and of a key that stands twice the last one counts.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"
#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::catalog {

using runtime::YamlEntry;
using runtime::YamlValue;

/// invalid, with "line 3, column 1: ..."
runtime::Result<YamlValue> parse_yaml_tree(std::string_view bytes);
std::string write_yaml(const YamlValue& value);

/// A scalar as Go reads it into a string, but for numbers, which stay as written: `yes` is "true". "" for null; none for a list or map.
std::optional<std::string> text_of(const YamlValue& value);
/// What people write for true and false: True, yes, "on".
std::optional<bool> truth_of(std::string_view text);

}  // namespace skidpad::catalog
