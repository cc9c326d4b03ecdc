#include "harness/cluster/node_settings.hpp"

namespace skidpad::cluster {
namespace {

std::string setting_of_taint(const Json& taint) {
  return "taint " + runtime::text_at(taint, {"key"}) + ":" + runtime::text_at(taint, {"effect"});
}

void put_taint(Json& node, const std::string& setting, const SettingValue& value) {
  Json taints = Json::array();
  for (const Json& taint : runtime::list_at(node, {"spec", "taints"})) {
    if (setting_of_taint(taint) != setting) taints.push_back(taint);
  }
  if (value) {
    const std::size_t key = setting.find(' ') + 1, colon = setting.rfind(':');
    Json taint = {{"key", setting.substr(key, colon - key)}, {"effect", setting.substr(colon + 1)}};
    if (!value->empty()) taint["value"] = *value;
    taints.push_back(std::move(taint));
  }
  node["spec"]["taints"] = std::move(taints);
}

bool changes_by_itself(const std::string& setting) {
  if (setting.starts_with("annotation ")) return !setting.starts_with("annotation skidpad.dev/");
  return setting.starts_with("taint node.kubernetes.io/") || setting.starts_with("taint node.cloudprovider.kubernetes.io/");
}

void add_missing(std::vector<std::string>& lines, const char* sign, const NodeSettings& of, const NodeSettings& in) {
  for (const auto& [setting, value] : of) {
    const auto other = in.find(setting);
    if (changes_by_itself(setting) || (other != in.end() && other->second == value)) continue;
    lines.push_back(sign + setting);
    if (!value.empty()) lines.back() += "=" + value;
  }
}

}  // namespace

NodeSettings settings_of(const Json& node) {
  NodeSettings settings;
  if (runtime::bool_at(node, {"spec", "unschedulable"})) settings[cordon_setting] = "";
  for (const Json& taint : runtime::list_at(node, {"spec", "taints"})) {
    settings[setting_of_taint(taint)] = runtime::text_at(taint, {"value"});
  }
  for (const auto& [word, field] : {std::pair("label ", "labels"), std::pair("annotation ", "annotations")}) {
    for (const auto& entry : runtime::list_at(node, {"metadata", field}).items()) {
      if (entry.value().is_string()) settings[word + entry.key()] = entry.value().get<std::string>();
    }
  }
  return settings;
}

SettingValue setting_of(const Json& node, const std::string& setting) {
  const NodeSettings settings = settings_of(node);
  const auto found = settings.find(setting);
  return found == settings.end() ? std::nullopt : SettingValue(found->second);
}

bool put_setting(Json& node, const std::string& setting, const SettingValue& value) {
  if (setting_of(node, setting) == value) return false;
  if (setting.starts_with("taint ")) {
    put_taint(node, setting, value);
    return true;
  }
  const bool is_cordon = setting == cordon_setting;
  Json& fields = is_cordon ? node["spec"] : node["metadata"][setting.starts_with("label ") ? "labels" : "annotations"];
  const std::string key = is_cordon ? "unschedulable" : setting.substr(setting.find(' ') + 1);
  if (value) fields[key] = is_cordon ? Json(true) : Json(*value);
  else fields.erase(key);
  return true;
}

std::vector<std::string> changed_settings(const NodeSettings& before, const NodeSettings& after) {
  std::vector<std::string> lines;
  add_missing(lines, "- ", before, after);
  add_missing(lines, "+ ", after, before);
  return lines;
}

}  // namespace skidpad::cluster
