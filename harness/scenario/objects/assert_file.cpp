#include "harness/scenario/objects/assert_file.hpp"

#include <fnmatch.h>

#include "harness/client/cel/text_patterns.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/install/manifest_file.hpp"
#include "harness/scenario/objects/assertion_tree.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace assert_files {
namespace {

using jmespath::Bindings;
using runtime::text_at;
using Keys = std::vector<std::string_view>;

struct Setting {
  AssertSense sense;
  AssertNamespaces namespaces;
  Bindings bindings{};
  bool is_in_test = false;
};

void read_file(const std::filesystem::path& file, const Setting& setting, CompiledCheck& check);

TestOutcome compare(const Json& object, const AssertionTree& tree, const Bindings& bindings, const std::string& origin) {
  const std::string unmet = "does not match " + origin;
  try {
    jmespath::Context context{bindings};
    const std::optional<TreeMismatch> mismatch = tree(object, context);
    if (!mismatch) return {};
    return {TestOutcome::unmet, is_secret_object(object) ? unmet : unmet + ": " + mismatch->path + " " + mismatch->what};
  } catch (const jmespath::Error& error) {
    return {TestOutcome::error, is_secret_object(object) ? unmet : unmet + ": " + error.what()};
  }
}

/// A selector of the plain labels. The other labels are left to the comparison.
std::string selector_of(const Json& labels, const Bindings& bindings) {
  std::vector<std::string> terms;
  for (const auto& [key, written] : labels.items()) {
    const Json value = written.is_string() ? with_bindings(written, bindings) : Json();
    if (value.is_string() && client::cel::is_full_match(key, R"([\w./-]+)")) terms.push_back(key + "=" + value.get<std::string>());
  }
  return runtime::joined(terms);
}

/// The line of the key or value with which a message begins; 0 if there is none.
std::size_t line_quoted_by(const std::string& message, const runtime::YamlValue& value) {
  const auto is_quoted = [&](const std::string& text) {
    return text.find('(') != std::string::npos && message.starts_with(text.substr(text.find('('), 100));
  };
  for (const runtime::YamlEntry& entry : value.entries) {
    if (is_quoted(entry.key)) return entry.key_position.line;
    if (const std::size_t line = line_quoted_by(message, entry.value); line > 0) return line;
  }
  return is_quoted(value.text) ? value.position.line : 0;
}

class Reader {
 public:
  Reader(const Manifest& document, CompiledCheck& check)
      : document_(document),
        check_(check),
        origin_(std::filesystem::path(document.file).filename().string() + ":" + std::to_string(document.line)) {}

  void read(const Setting& setting) {
    const std::string group = api_group_of(document_.object), kind = text_at(document_.object, {"kind"});
    const bool is_kuttl = group == "kuttl.dev" || (group == "kudo.dev" && kind.starts_with("Test")),
               is_chainsaw = group == "chainsaw.kyverno.io";
    try {
      if (!is_kuttl && !is_chainsaw) return add_resource(document_.object, setting);
      if (setting.is_in_test || setting.sense == AssertSense::must_not_match) {
        refuse("kind " + kind + " is not supported in this file; expected parts of objects");
      }
      if (is_kuttl && kind == "TestAssert") return add_test_assert(setting);
      if (is_chainsaw && kind == "Test") return add_test(setting);
      refuse("kind " + kind + " is not supported; expected parts of objects, a TestAssert or a Chainsaw Test");
    } catch (const jmespath::Error& error) {
      const std::size_t line = std::max(document_.line, document_.source ? line_quoted_by(error.what(), *document_.source) : 0);
      throw UsageError(
          runtime::printable(document_.file + ":" + std::to_string(line) + ":1: " + error.what() + "; expected a JMESPath expression"));
    }
  }

 private:
  [[noreturn]] void refuse(const std::string& what) const { throw UsageError(manifest_error(document_, what)); }

  /// @param path  "" or with a final dot
  void allow_only(const Json& map, const std::string& path, const Keys& used, const Keys& harmless = {}) const {
    if (!map.is_object()) refuse(path.substr(0, path.size() - 1) + " is not a map; expected " + runtime::joined(used, ", "));
    for (const auto& [key, value] : map.items()) {
      if (std::ranges::count(used, key) + std::ranges::count(harmless, key) == 0) {
        refuse(path + key + " is not supported; expected " + runtime::joined(used, ", ") +
               ". Changes and commands belong in the scenario's `install`, `faults` and `probes`");
      }
    }
  }

  /// Calls `visit` with each item of a list that may be absent, and its path.
  void each(const Json& map, const std::string& path, const std::string& key,
            const std::function<void(const Json&, const std::string&)>& visit) const {
    const Json& list = runtime::find(map, {key});
    if (!list.is_null() && !list.is_array()) refuse(path + key + " is not a list; expected a list");
    for (std::size_t i = 0; i < list.size(); ++i) visit(list[i], path + key + "[" + std::to_string(i) + "].");
  }

  /// "" where it is absent.
  std::string text_by(const language::TextRule& rule, const Json& map, const std::string& key, const Setting& setting) const {
    if (runtime::find(map, {key}).is_null()) return "";
    const Json value = with_bindings(map[key], setting.bindings);
    if (!value.is_string() || !rule.matches(value.get<std::string>())) {
      refuse(key + " does not fit; expected " + std::string(rule.expected));
    }
    return value.get<std::string>();
  }

  ObjectRule rule_for(const Json& type, const Json& metadata, const Setting& setting) const {
    ObjectRule rule{.kind = text_by(object_rules::kind(), type, "kind", setting),
                    .api_version = text_by(object_rules::api_version(), type, "apiVersion", setting),
                    .origin = origin_};
    if (rule.kind.empty() || rule.api_version.empty()) {
      refuse("an assertion that is not about objects is not supported; expected apiVersion and kind");
    }
    rule.name = text_by(object_rules::name(), metadata, "name", setting);
    rule.namespace_name = text_by(object_rules::namespace_name(), metadata, "namespace", setting);
    if (rule.namespace_name.empty()) rule.namespace_name = setting.namespaces.given;
    return rule;
  }

  void add_resource(const Json& expected, const Setting& setting) {
    AssertionTree tree = compile_assertion(expected, setting.bindings);
    ObjectRule rule = rule_for(expected, runtime::find(expected, {"metadata"}), setting);
    if (rule.name.empty()) rule.selector = selector_of(client::labels_of(expected), setting.bindings);
    if (const auto selector = client::Selector::parse(rule.selector); !selector) {
      refuse("metadata.labels: " + selector.error().message + "; expected labels");
    }
    if (setting.sense == AssertSense::must_not_match) rule.most = 0;
    else if (rule.name.empty()) rule.least = 1;
    // Otherwise any pod in kube-system would satisfy "a pod is running".
    if (rule.least && rule.namespace_name.empty() && rule.selector.empty()) rule.namespace_name = setting.namespaces.fallback;
    rule.test = [tree = std::move(tree), bindings = setting.bindings, origin = origin_](const Json& object) {
      return compare(object, tree, bindings, origin);
    };
    check_.rules.push_back(std::move(rule));
  }

  std::vector<CelTest> expressions(const std::string& key, const std::vector<std::string>& names) const {
    std::vector<CelTest> tests;
    each(document_.object, "", key, [&](const Json& assertion, const std::string& path) {
      allow_only(assertion, path, {"celExpr"});
      try {
        tests.emplace_back(text_at(assertion, {"celExpr"}), names);
      } catch (const client::cel::CelError& error) {
        refuse(path + "celExpr " + error.message + "; expected a CEL expression on resourceRefs");
      }
    });
    return tests;
  }

  void add_test_assert(const Setting& setting) {
    allow_only(document_.object, "", {"resourceRefs", "assertAll", "assertAny"},
               {"apiVersion", "kind", "metadata", "timeout", "collectors"});
    const std::size_t first = check_.rules.size();
    std::vector<std::string> names;
    each(document_.object, "", "resourceRefs", [&](const Json& reference, const std::string& path) {
      allow_only(reference, path, {"apiVersion", "kind", "namespace", "name", "ref"});
      ObjectRule& rule = check_.rules.emplace_back(rule_for(reference, reference, setting));
      rule.least = rule.most = 1;
      names.push_back(text_at(reference, {"ref"}));
      if (rule.name.empty() || names.back().empty()) refuse(path + "name or ref is missing; expected both");
    });
    check_.across_rules.emplace_back([first, names, all = expressions("assertAll", names), any = expressions("assertAny", names),
                                      origin = origin_](const std::vector<client::ObjectPointer>& objects) -> std::string {
      client::cel::Variables variables;
      for (std::size_t i = 0; i < names.size(); ++i) variables[names[i]] = *objects[first + i];
      const auto is_met = [&](const CelTest& test) { return test(variables).state == TestOutcome::met; };
      if (const auto unmet = std::ranges::find_if_not(all, is_met); unmet != all.end()) return origin + " " + (*unmet)(variables).why;
      return any.empty() || std::ranges::any_of(any, is_met) ? ""
                                                             : origin + " " + any.front()(variables).why + ", nor the rest of assertAny";
    });
  }

  Setting with_bindings_of(const Json& map, const std::string& path, Setting setting) const {
    each(map, path, "bindings", [&](const Json& binding, const std::string& place) {
      allow_only(binding, place, {"name", "value"});
      setting.bindings[text_at(binding, {"name"})] = with_bindings(runtime::find(binding, {"value"}), setting.bindings);
    });
    return setting;
  }

  void add_test(Setting setting) {
    const Json& spec = runtime::find(document_.object, {"spec"});
    allow_only(spec, "spec.", {"steps", "bindings", "namespace"},
               {"description", "timeouts", "concurrent", "skipDelete", "template", "failFast", "catch"});
    if (setting.namespaces.given.empty()) setting.namespaces.given = text_by(object_rules::namespace_name(), spec, "namespace", setting);
    if (!setting.namespaces.given.empty()) setting.bindings["namespace"] = setting.namespaces.given;
    setting.is_in_test = true;
    const Setting of_test = with_bindings_of(spec, "spec.", setting);
    each(spec, "spec.", "steps", [&](const Json& step, const std::string& path) {
      allow_only(step, path, {"try", "bindings"}, {"name", "description", "timeouts", "skipDelete", "template", "catch"});
      const Setting of_step = with_bindings_of(step, path, of_test);
      each(step, path, "try", [&](const Json& operation, const std::string& place) {
        allow_only(operation, place, {"assert", "error"}, {"description", "continueOnError"});
        if (operation.contains("assert")) add_operation(operation["assert"], place + "assert.", AssertSense::must_match, of_step);
        if (operation.contains("error")) add_operation(operation["error"], place + "error.", AssertSense::must_not_match, of_step);
      });
    });
  }

  void add_operation(const Json& operation, const std::string& path, AssertSense sense, const Setting& of_step) {
    allow_only(operation, path, {"file", "resource", "bindings"}, {"timeout", "template"});
    if (operation.contains("file") == operation.contains("resource")) {
      refuse(path + "file and resource are both there or both missing; expected one of them");
    }
    Setting setting = with_bindings_of(operation, path, of_step);
    setting.sense = sense;
    if (operation.contains("resource")) return add_resource(operation["resource"], setting);
    const std::filesystem::path pattern =
        std::filesystem::path(document_.file).parent_path() / text_by(object_rules::file(), operation, "file", setting);
    std::set<std::filesystem::path> files;
    std::error_code error;
    for (const auto& entry : std::filesystem::directory_iterator(pattern.parent_path(), error)) {
      if (::fnmatch(pattern.filename().c_str(), entry.path().filename().c_str(), 0) == 0) files.insert(entry.path());
    }
    if (files.empty()) refuse(path + "file matches no file; expected a path relative to the Test");
    for (const std::filesystem::path& file : files) read_file(file, setting, check_);
  }

  const Manifest& document_;
  CompiledCheck& check_;
  const std::string origin_;
};

void read_file(const std::filesystem::path& file, const Setting& setting, CompiledCheck& check) {
  const std::size_t rules_before = check.rules.size();
  check.files.push_back(file.string());
  for (const Manifest& document : parse_manifests(read_manifest_bytes(file), file.string())) Reader(document, check).read(setting);
  if (check.rules.size() == rules_before) {
    throw UsageError(runtime::printable(file.string()) + ":1:1: asserts nothing; expected at least one object");
  }
}

}  // namespace
}  // namespace assert_files

void add_assert_file(const std::string& file, AssertSense sense, const AssertNamespaces& namespaces, CompiledCheck& check) {
  assert_files::Setting setting{sense, namespaces};
  if (!namespaces.given.empty()) setting.bindings["namespace"] = namespaces.given;
  assert_files::read_file(file, setting, check);
}

}  // namespace skidpad::scenario
