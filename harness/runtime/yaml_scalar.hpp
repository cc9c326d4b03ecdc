/// @file yaml_scalar.hpp
/// One scalar of a YAML tree as Kubernetes reads it, for readers that walk the tree themselves. Defined in yaml.cpp.
#pragma once

#include "harness/runtime/json.hpp"
#include "harness/runtime/yaml_tree.hpp"

namespace skidpad::runtime {

Json yaml_scalar_as_json(const YamlValue& scalar);

/// The trees of all documents that are not empty, with the errors of `parse_yaml`.
Result<std::vector<YamlValue>> parse_yaml_documents_as_written(std::string_view bytes, std::size_t values_max);

}  // namespace skidpad::runtime
