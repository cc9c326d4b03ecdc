/// @file yaml_tree.hpp
/// A YAML file as a tree of strings, each with its line. Templates are read from such a tree, and written as one after rendering.
/// Promise: nothing is converted, so a version 1.10 stays 1.10. Input that the runtime's parse_yaml() refuses is refused with the same
/// message.
/// Like go-yaml, it follows aliases and merge keys (<<), and keeps the last of duplicate keys.
#pragma once

#include <optional>
#include <string>
#include <string_view>

#include "harness/runtime/result.hpp"
#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::catalog {

using runtime::YamlEntry;
using runtime::YamlValue;

/// Fails with `invalid` and "line 3, column 1: ..."
runtime::Result<YamlValue> parse_yaml_tree(std::string_view bytes);
std::string write_yaml(const YamlValue& value);

/// A scalar as Go reads it into a string, so `yes` is "true". Numbers stay as written. "" for null; none for a list or map.
std::optional<std::string> text_of(const YamlValue& value);
/// What people write for true and false: True, yes, "on".
std::optional<bool> truth_of(std::string_view text);

}  // namespace skidpad::catalog
