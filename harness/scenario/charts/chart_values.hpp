/// @file chart_values.hpp
/// The values in a chart's objects that the chart may have generated. Pure.
/// Promise: no key is part of a value, so keys can be recorded.
#pragma once

#include <map>

#include "harness/scenario/install/manifest_file.hpp"

namespace skidpad::scenario {

using ChartValues = std::map<std::string, std::string>;

/// The data of a Secret or ConfigMap, the variables and arguments of pods that are no hooks, and the spec of a custom resource.
/// Times are left out.
ChartValues all_values_in(const Json& object);
/// All values of a Secret, and in other objects the values that look like passwords.
ChartValues passwords_in(const Json& object);
std::string value_name(const Json& object, const std::string& key);

}  // namespace skidpad::scenario
