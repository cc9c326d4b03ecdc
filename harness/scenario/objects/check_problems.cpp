#include "harness/scenario/objects/check_problems.hpp"

#include "harness/client/cel/text_patterns.hpp"
#include "harness/client/kubernetes/selector.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/objects/object_rule.hpp"

namespace skidpad::scenario {
namespace {

/// Each with its path.
std::vector<std::pair<std::string, ObjectCheck*>> object_checks_in(Scenario& scenario) {
  std::vector<std::pair<std::string, ObjectCheck*>> checks;
  for (std::size_t i = 0; i < scenario.steady_state.objects.size(); ++i) {
    checks.emplace_back(object_check_path("steady_state", i), &scenario.steady_state.objects[i]);
  }
  for (std::size_t i = 0; i < scenario.expect.objects.size(); ++i) {
    checks.emplace_back(object_check_path("expect", i), &scenario.expect.objects[i].check);
  }
  for (std::size_t i = 0; i < scenario.faults.size(); ++i) {
    if (auto& awaited = scenario.faults[i].awaited) checks.emplace_back("faults[" + std::to_string(i) + "].when", &awaited->object);
  }
  return checks;
}

std::optional<Problem> find_problem_with_files(const ObjectCheck& check, const std::string& path) {
  if (check != ObjectCheck{.namespace_name = check.namespace_name, .assert_file = check.assert_file, .errors_file = check.errors_file}) {
    return Problem{path, "has a file, which names its own objects; expected only `namespace` beside `assert` and `errors`"};
  }
  if (client::cel::has_match(check.assert_file.value_or(""), R"((^|/)\d+-errors[^/]*$)")) {
    return Problem{path + ".assert", "is named as a KUTTL errors file, whose objects must not exist; expected it under the key `errors`"};
  }
  return std::nullopt;
}

}  // namespace

std::optional<Problem> find_problem(const ObjectCheck& check, const std::string& path) {
  if (check.assert_file || check.errors_file) return find_problem_with_files(check, path);
  if (!check.kind) return Problem{path + ".kind", "is missing; expected a kind such as StatefulSet, or a file in `assert` or `errors`"};
  if (check.name && check.selector) return Problem{path + ".selector", "stands beside `name`; expected one of them"};
  if (check.count && (check.count_min || check.count_max)) {
    return Problem{path + ".count", "stands beside `count_min` or `count_max`; expected an exact number or limits"};
  }
  if (check.count_max && check.count_min > check.count_max) {
    return Problem{path + ".count_max", "is below `count_min`; expected at least " + std::to_string(*check.count_min)};
  }
  if (const auto selector = client::Selector::parse(check.selector.value_or("")); !selector) {
    return Problem{path + ".selector",
                   runtime::printable(selector.error().message) + "; expected " + std::string(object_rules::selector().expected)};
  }
  try {
    compile_check(check, "");
  } catch (const client::cel::CelError& error) {
    return Problem{path + ".cel", error.message + "; expected " + std::string(object_rules::cel().expected)};
  }
  return std::nullopt;
}

std::optional<Problem> find_problem_with_objects(const Scenario& scenario,
                                                 const std::function<bool(const TimeSpan&, const TimeSpan&)>& is_longer) {
  for (std::size_t i = 0; i < scenario.steady_state.objects.size(); ++i) {
    if (auto problem = find_problem(scenario.steady_state.objects[i], object_check_path("steady_state", i))) return problem;
  }
  for (std::size_t i = 0; i < scenario.expect.objects.size(); ++i) {
    const ObjectExpectation& expected = scenario.expect.objects[i];
    const std::string path = object_check_path("expect", i);
    if (auto problem = find_problem(expected.check, path)) return problem;
    if (expected.within && expected.always == true) return Problem{path + ".within", "stands beside `always`; expected one of them"};
    if (expected.within && is_longer(*expected.within, scenario.deadline)) {
      return Problem{path + ".within", "is longer than the deadline; expected at most " + to_text(scenario.deadline)};
    }
  }
  return std::nullopt;
}

void add_assert_files(Scenario& scenario, std::vector<NamedFile>& files) {
  for (const auto& [path, check] : object_checks_in(scenario)) {
    if (check->assert_file) files.push_back({path + ".assert", &*check->assert_file, FileUse::data});
    if (check->errors_file) files.push_back({path + ".errors", &*check->errors_file, FileUse::data});
  }
}

void check_assert_files(Scenario& scenario, UserFiles& files) {
  for (const auto& [path, check] : object_checks_in(scenario)) {
    for (const std::string& file : compile_check(*check, "").files) {
      files.digests[digest_name(file, files.folder)] = digest_of_user_file(file);
    }
  }
}

}  // namespace skidpad::scenario
