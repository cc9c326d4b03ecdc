/// @file yaml_scalar.hpp
/// One text in the style that sigs.k8s.io/yaml picks for it: plain, quoted or as a block, long lines folded.
/// Promise: a YAML reader gets the same text back. Not modelled: keys of several lines or more than 128 bytes, which the library marks with
/// "?".
#pragma once

#include <string>
#include <string_view>

namespace skidpad::fakes::kube_apiserver {

enum class YamlRole {
  key,
  value
};

/// Appends the text to the document that is being written.
/// @param indent  of the mapping or list that the text is in
void write_yaml_scalar(std::string& out, std::string_view text, std::size_t indent, YamlRole role);

}  // namespace skidpad::fakes::kube_apiserver
