/// @file yaml.hpp
/// Reads YAML as Kubernetes does: into JSON values, with YAML 1.1's booleans.
/// Promise: duplicate keys, non-text keys that JSON cannot hold, unending nesting and alias bombs are errors with line and column.
/// Not for scenarios, which are read strictly with positions kept (harness/scenario).
#pragma once

#include <string_view>
#include <vector>

#include "harness/runtime/json.hpp"
#include "harness/runtime/result.hpp"
#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::runtime {

/// One document, saved in any way that plain_text.hpp reads; JSON is read as JSON. Errors are `invalid` with "yaml: line 3: ..." as message.
/// @param values_max  a bound on scalars, lists and mappings after aliases are followed.
Result<Json> parse_yaml(std::string_view text, std::size_t values_max = 1'000'000);
/// As `parse_yaml`, but a key met twice is no error: the last one counts, and `doubled` gets "line 3: key \"a\" already set in map".
Result<Json> parse_yaml(std::string_view text, std::vector<std::string>& doubled);
/// All documents between "---" lines; empty ones are left out.
Result<std::vector<Json>> parse_yaml_documents(std::string_view text, std::size_t values_max = 1'000'000);

/// One document that is not converted to JSON, with the errors of `parse_yaml`. Repeated keys are all kept.
Result<YamlValue> parse_yaml_as_written(std::string_view bytes);
/// Such a tree, converted as `parse_yaml` would.
Result<Json> yaml_as_json(const YamlValue& tree);

}  // namespace skidpad::runtime
