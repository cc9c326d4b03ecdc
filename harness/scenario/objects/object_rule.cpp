#include "harness/scenario/objects/object_rule.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "harness/runtime/printable.hpp"
#include "harness/scenario/objects/assert_file.hpp"
#include "harness/scenario/objects/readiness.hpp"

namespace skidpad::scenario {
namespace object_tests {
namespace {

namespace cel = client::cel;

TestOutcome test_readiness(const Json& object, bool wanted) {
  if (readiness_of(object).ready == wanted) return {};
  return {TestOutcome::unmet, wanted ? "" : "is ready"};
}

TestOutcome test_condition(const Json& object, const std::string& wanted) {
  const std::size_t equals = wanted.find('=');
  const std::string type = wanted.substr(0, equals), status = equals == std::string::npos ? "True" : wanted.substr(equals + 1);
  for (const Json& condition : runtime::list_at(object, {"status", "conditions"})) {
    if (!boost::iequals(runtime::text_at(condition, {"type"}), type)) continue;
    if (!boost::iequals(runtime::text_at(condition, {"status"}), status)) return {TestOutcome::unmet, "has " + condition_text(condition)};
    const Json& dated = condition.contains("observedGeneration") ? condition : runtime::find(object, {"status"});
    return is_outdated(dated, object) ? TestOutcome{TestOutcome::error, "has the condition " + type + " only for an earlier generation"}
                                      : TestOutcome{};
  }
  return {TestOutcome::unmet, "has no condition " + type};
}

std::string why_nothing_to_test(const ObjectCheck& check, bool asks_readiness, const Json& object) {
  if (asks_readiness && is_custom_resource(object) && runtime::find(object, {"status"}).empty()) return "never had a status";
  const bool is_scaled_away =
      runtime::find(object, {"spec", "replicas"}) == 0 || runtime::find(object, {"status", "desiredNumberScheduled"}) == 0;
  if (asks_readiness && is_scaled_away) return "never asked for a pod";
  if (!check.condition) return "";
  const std::string type = check.condition->substr(0, check.condition->find('='));
  const auto is_it = [&type](const Json& condition) { return boost::iequals(runtime::text_at(condition, {"type"}), type); };
  return std::ranges::any_of(runtime::list_at(object, {"status", "conditions"}), is_it) ? "" : "never had the condition " + type;
}

ObjectRule rule_of(const ObjectCheck& check) {
  ObjectRule rule{check.kind.value_or(""), check.api_version.value_or(""), check.namespace_name.value_or(""), check.name.value_or(""),
                  check.selector.value_or("")};
  rule.least = check.count ? check.count : check.count_min;
  rule.most = check.count ? check.count : check.count_max;
  const bool has_test = check.ready || check.condition || check.cel;
  const bool asks_readiness = check.ready || (!has_test && !rule.least && !rule.most);
  if (!check.may_match_nothing.value_or(false) && (check.name || check.selector || has_test || asks_readiness)) {
    rule.why_empty = std::bind_front(why_nothing_to_test, check, asks_readiness);
  }
  if (!has_test && (rule.least || rule.most)) return rule;
  std::optional<CelTest> expression;
  if (check.cel) expression = CelTest(*check.cel, {"self"});
  rule.test = [ready = has_test ? check.ready : true, condition = check.condition, expression](const Json& object) {
    TestOutcome outcome = ready ? test_readiness(object, *ready) : TestOutcome{};
    if (outcome.state == TestOutcome::met && condition) outcome = test_condition(object, *condition);
    if (outcome.state == TestOutcome::met && expression) outcome = (*expression)({{"self", object}});
    return outcome;
  };
  return rule;
}

void require_known_methods(const cel::Node& node) {
  if (node.kind == cel::NodeKind::method && !cel::is_method(node.name)) {
    throw cel::CelError("the function " + node.name + "() is not supported");
  }
  // Throws for a bad pattern.
  if (node.kind == cel::NodeKind::method && node.name == "matches" && node.parts.back().value.is_string()) {
    cel::call_method("", node.name, {node.parts.back().value});
  }
  for (const cel::Node& part : node.parts) require_known_methods(part);
}

bool can_be_boolean(const cel::Node& node) {
  static const std::set<std::string> other_results{"+", "-", "*", "/", "%", "size", "int", "double", "string", "map", "filter"};
  switch (node.kind) {
    case cel::NodeKind::literal: return node.value.is_boolean();
    case cel::NodeKind::identifier:
    case cel::NodeKind::list:
    case cel::NodeKind::map: return false;
    case cel::NodeKind::call:
    case cel::NodeKind::method:
    case cel::NodeKind::comprehension: return !other_results.contains(node.name);
    default: return true;
  }
}

}  // namespace
}  // namespace object_tests

CelTest::CelTest(std::string text, const std::vector<std::string>& variables) : text_(std::move(text)) {
  try {
    program_ = client::cel::CelProgram::compile(text_, variables);
    object_tests::require_known_methods(program_.root());
    if (!object_tests::can_be_boolean(program_.root())) throw client::cel::CelError("its result is not true or false");
  } catch (const client::cel::CelError& error) {
    constexpr std::string_view prefix = "ERROR: <input>:";
    const std::string line = runtime::printable(error.message.substr(0, error.message.find('\n')));
    throw client::cel::CelError(line.starts_with(prefix) ? "does not compile at " + line.substr(prefix.size())
                                                         : "does not compile: " + line);
  }
}

TestOutcome CelTest::operator()(const client::cel::Variables& objects) const {
  const std::string unmet = "does not meet `" + text_ + "`";
  try {
    const Json result = program_.evaluate(objects);
    if (!result.is_boolean()) return {TestOutcome::error, unmet + ": its result is not true or false"};
    return result.get<bool>() ? TestOutcome{} : TestOutcome{TestOutcome::unmet, unmet};
  } catch (const std::exception& error) {
    const bool is_secret = std::ranges::any_of(objects, [](const auto& one) { return is_secret_object(one.second); });
    return {TestOutcome::error, unmet + ": " + (is_secret ? "it cannot be evaluated" : error.what())};
  }
}

CompiledCheck compile_check(const ObjectCheck& check, const std::string& default_namespace) {
  CompiledCheck compiled;
  if (check.kind) compiled.rules.push_back(object_tests::rule_of(check));
  const AssertNamespaces namespaces{check.namespace_name.value_or(""), default_namespace};
  if (check.assert_file) add_assert_file(*check.assert_file, AssertSense::must_match, namespaces, compiled);
  if (check.errors_file) add_assert_file(*check.errors_file, AssertSense::must_not_match, namespaces, compiled);
  return compiled;
}

}  // namespace skidpad::scenario
