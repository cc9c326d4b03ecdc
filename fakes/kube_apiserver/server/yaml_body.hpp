/// @file yaml_body.hpp
/// Bodies in YAML, as the real server reads them.
#pragma once

#include "harness/runtime/yaml.hpp"

namespace skidpad::fakes::kube_apiserver {

/// Reads the first document of a text. A duplicate key is not an error, but is reported in `doubled`.
runtime::Result<Json> read_yaml_body(const std::string& text, std::vector<std::string>& doubled);

/// Turns numbers such as 2.0 into integers. They are equivalent wherever numbers do not come from JSON text.
void make_whole(Json& value);

}  // namespace skidpad::fakes::kube_apiserver
