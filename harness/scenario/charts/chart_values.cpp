#include "harness/scenario/charts/chart_values.hpp"

#include <re2/re2.h>

#include "harness/client/kubernetes/object.hpp"
#include "harness/runtime/base64.hpp"
#include "harness/scenario/install/install_order.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace chart_values {
namespace {

using runtime::list_at;
using runtime::text_at;

/// Keyed by flag, so that an argument is found again when others are added.
ChartValues arguments_of(const Json& container) {
  static const RE2 flag(R"((--?[A-Za-z][\w.-]*)(=[\s\S]*)?)");
  ChartValues arguments;
  for (const char* list : {"command", "args"}) {
    std::string open;
    for (const Json& item : list_at(container, {list})) {
      const std::string word = text_at(item, {});
      std::string name, value;
      if (RE2::FullMatch(word, flag, &name, &value)) arguments[name] += value;
      else arguments[open.empty() ? list : open] += word + "\n";
      open = value.empty() ? name : "";
    }
  }
  return arguments;
}

ChartValues values_of_data(const Json& object, bool is_encoded) {
  ChartValues values;
  for (const auto& item : list_at(object, {"data"}).items()) {
    const std::string text = text_at(item.value(), {});
    values[item.key()] = is_encoded ? runtime::base64_decoded(text, runtime::Base64::lenient).value_or(text) : text;
  }
  for (const char* field : {"stringData", "binaryData"}) {
    for (const auto& item : list_at(object, {field}).items()) values[item.key()] = text_at(item.value(), {});
  }
  return values;
}

ChartValues values_of_pods(const Json& pod_spec) {
  ChartValues values;
  for (const char* list : {"initContainers", "containers"}) {
    for (const Json& container : list_at(pod_spec, {list})) {
      const std::string place = " in container " + text_at(container, {"name"});
      for (const Json& variable : list_at(container, {"env"})) {
        const std::string name = text_at(variable, {"name"});
        values[values.contains(name) ? name + place : name] = text_at(variable, {"value"});
      }
      for (const auto& [flag, value] : arguments_of(container)) values[flag + place] = value;
    }
  }
  return values;
}

/// A list item with a `value`, such as an environment variable, is keyed by its name. Annotations are left out, because random ones serve
/// to restart pods.
void add_fields(const Json& field, const std::string& path, ChartValues& values) {
  if (field.is_string()) values[path] = field.get<std::string>();
  if (!field.is_structured() || path.ends_with("nnotations")) return;
  for (const auto& item : field.items()) {
    const bool is_variable = field.is_array() && item.value().is_object() && item.value().contains("value");
    add_fields(item.value(), path + "." + (is_variable ? text_at(item.value(), {"name"}, item.key()) : item.key()), values);
  }
}

}  // namespace
}  // namespace chart_values

ChartValues all_values_in(const Json& object) {
  using namespace chart_values;
  static const RE2 time(R"(\d{4}-\d\d-\d\d[ T]\d\d:\d\d:\d\d[.\d]*( [+-]\d{4} \w+ m=\+[.\d]+)?)");
  const std::string kind = text_at(object, {"kind"});
  ChartValues values;
  if (kind == "Secret" || kind == "ConfigMap") values = values_of_data(object, kind == "Secret");
  else if (is_custom_resource(object)) add_fields(runtime::find(object, {"spec"}), "spec", values);
  else if (!is_hook_for(object, "")) values = values_of_pods(pod_spec_in(object));
  for (auto& [key, value] : values) RE2::GlobalReplace(&value, time, "TIME");
  return values;
}

ChartValues passwords_in(const Json& object) {
  static const RE2 telling(R"((?i)pass|pwd|secret|token|key|salt|cookie|credential|auth|signing|pepper|encrypt|)"
                           R"((^|[^a-z])(pw|pin|psk|jwt|hmac|dsn)[^a-z]|://[^/@\s]*:[^/@\s]+@)");
  ChartValues values = all_values_in(object);
  if (runtime::text_at(object, {"kind"}) == "Secret") return values;
  std::erase_if(values, [](const auto& entry) { return !RE2::PartialMatch(entry.first + " " + entry.second, telling); });
  return values;
}

std::string value_name(const Json& object, const std::string& key) {
  return runtime::text_at(object, {"kind"}) + "/" + client::name_of(object) + "/" + key;
}

}  // namespace skidpad::scenario
