/// @file node_settings.hpp
/// What an administrator sets on a Node, as a flat table: "cordon", "taint KEY:EFFECT", "label KEY" and "annotation KEY", each with its
/// value. Promise: setting one changes no other, and nothing else of the Node.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "harness/runtime/json.hpp"

namespace skidpad::cluster {

using NodeSettings = std::map<std::string, std::string>;
/// None: the Node does not have the setting.
using SettingValue = std::optional<std::string>;

inline constexpr char cordon_setting[] = "cordon";  ///< its value is ""

NodeSettings settings_of(const Json& node);
SettingValue setting_of(const Json& node, const std::string& setting);
/// @return  whether that changed the Node
bool put_setting(Json& node, const std::string& setting, const SettingValue& value);

/// "+ cordon", "- label zone=a". Leaves out what a cluster changes by itself: the taints of Kubernetes, and annotations other than
/// skidpad's.
std::vector<std::string> changed_settings(const NodeSettings& before, const NodeSettings& after);

}  // namespace skidpad::cluster
