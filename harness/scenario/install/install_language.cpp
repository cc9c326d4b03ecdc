#include "harness/scenario/install/install_language.hpp"

#include "harness/check/describe.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/charts/chart_steps.hpp"
#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {
namespace install_forms {
namespace {

/// Wraps the value in a map under `key`, or in a list if `key` is empty.
void wrap_value(Value& value, const std::string& key) {
  Value around{.kind = key.empty() ? Value::Kind::list : Value::Kind::map, .position = value.position};
  around.entries.push_back({.key = key, .key_position = around.position, .value = std::move(value)});
  value = std::move(around);
}

void make_list(Entry* entry) {
  if (entry != nullptr && entry->value.is_scalar()) wrap_value(entry->value, "");
}

/// [a.b=1] becomes {a.b: 1}. As in helm, a number with a fraction stays a string.
void expand_assignments(Value& set) {
  if (set.is_scalar() && !set.text.starts_with('{')) wrap_value(set, "");
  if (!set.is_list() ||
      !std::ranges::all_of(set.entries, [](const Entry& item) { return item.value.text.find('=', 1) != std::string::npos; })) {
    return;
  }
  set.kind = Value::Kind::map;
  for (Entry& item : set.entries) {
    std::string& text = item.value.text;
    item.key = text.substr(0, text.find('=', 1));
    text.erase(0, item.key.size() + 1);
    const auto json = runtime::parse_json(text, 1);
    item.value.is_quoted = !json || !(json.value().is_boolean() || json.value().is_null() || json.value().is_number_integer());
  }
}

void expand_chart(Value& helm) {
  if (helm.is_scalar()) wrap_value(helm, "chart");
  if (Entry* values = helm.find("values"); values != nullptr && values->value.is_map() && helm.find("set") == nullptr) values->key = "set";
  make_list(helm.find("values"));
  if (Entry* set = helm.find("set")) expand_assignments(set->value);
}

std::vector<std::string> source_keys(const InstallEntry& entry) {
  std::vector<std::string> keys;
  if (entry.file) keys.emplace_back("file");
  if (entry.kustomize) keys.emplace_back("kustomize");
  if (entry.helm) keys.emplace_back("helm");
  if (entry.object) keys.emplace_back("object");
  if (entry.objects) keys.emplace_back("objects");
  return keys;
}

bool is_one_line(std::string_view text) {
  return !text.empty() && std::ranges::none_of(text, [](unsigned char c) { return c < 0x20; });
}

bool names_objects(std::string_view text) {
  const std::size_t slash = text.find('/');
  return object_rule().matches(text.substr(0, slash)) && (slash == std::string_view::npos || is_one_line(text.substr(slash + 1)));
}

}  // namespace
}  // namespace install_forms

TextRule file_path_rule() { return {"^[^\\x00-\\x1f]+$", install_forms::is_one_line, "a path such as ./manifests/app.yaml"}; }
TextRule helm_word_rule() {
  return {"^[^\\x00-\\x1f]+$", install_forms::is_one_line, "one line of text, in quotes if it looks like a number"};
}
TextRule skipped_object_rule() {
  return {"^[A-Z][A-Za-z0-9]{0,62}(/[^\\x00-\\x1f]+)?$", install_forms::names_objects,
          "a kind such as ServiceMonitor, or an object such as ConfigMap/settings"};
}

void expand_install_shorthands(Value& document) {
  if (Entry* faults = document.find("faults")) {
    for (Entry& step : faults->value.entries) {
      const Entry* kind = step.value.find("kind");
      if (kind != nullptr && kind->value.text == "helm_upgrade") install_forms::expand_chart(step.value);
    }
  }
  Entry* install = document.find("install");
  if (install == nullptr) return;
  if (install->value.is_scalar() || install->value.is_map()) install_forms::wrap_value(install->value, "");
  for (Entry& item : install->value.entries) {
    if (item.value.is_scalar()) install_forms::wrap_value(item.value, "file");
    if (item.value.find("apiVersion") != nullptr) install_forms::wrap_value(item.value, "object");
    install_forms::make_list(item.value.find("skip"));
    if (Entry* helm = item.value.find("helm")) install_forms::expand_chart(helm->value);
  }
}

bool is_skipped(const InstallEntry& entry, const Json& object) {
  const std::string kind = runtime::text_at(object, {"kind"});
  return std::ranges::count(entry.skip, kind) > 0 ||
         std::ranges::count(entry.skip, kind + "/" + runtime::text_at(object, {"metadata", "name"})) > 0;
}

std::optional<Problem> find_install_problem(const Scenario& scenario) {
  for (std::size_t i = 0; i < scenario.install.size(); ++i) {
    const InstallEntry& entry = scenario.install[i];
    const std::vector<std::string> keys = install_forms::source_keys(entry);
    if (keys.empty()) return Problem{install_field(i), "names nothing to install; expected one of file, kustomize, helm, object, objects"};
    if (keys.size() > 1) return Problem{install_field(i) + "." + keys[1], "is given beside `" + keys[0] + "`; expected an entry for each"};
    if (entry.namespace_name && entry.namespace_name != entry.home()) {
      return Problem{install_field(i) + ".namespace", "differs from helm.namespace; expected one of them"};
    }
    if (entry.helm && entry.helm->set && !entry.helm->set->text.starts_with('{')) {
      return Problem{install_field(i) + ".helm.set", "is not a map; expected one such as {image.tag: v2}"};
    }
  }
  return find_chart_problem(scenario);
}

std::string install_field(std::size_t index) { return "install[" + std::to_string(index) + "]"; }

std::string source_key_of(const InstallEntry& entry) { return install_forms::source_keys(entry).at(0); }

std::string describe_install(const Scenario& scenario) {
  std::string text;
  for (std::size_t i = 0; scenario.loaded.files && i < scenario.install.size(); ++i) {
    const InstallEntry& entry = scenario.install[i];
    const std::string source = entry.helm ? entry.helm->chart : entry.file.value_or(entry.kustomize.value_or("the scenario"));
    text += "  install   " + check::counted(scenario.loaded.files->install.at(i).size(), "object") + " from " + runtime::printable(source) +
            "\n";
  }
  return text;
}

}  // namespace skidpad::scenario
