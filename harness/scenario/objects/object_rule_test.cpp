// Checks and assert files, from their text to what they say of given objects.
#include <gmock/gmock.h>
#include <unistd.h>

#include <fstream>

#include "harness/runtime/yaml.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/objects/rule_tally.hpp"

namespace skidpad::scenario::object_rule_test {

using ::testing::HasSubstr;
using Texts = std::vector<std::string>;

const std::string up =
    "{apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: up}, spec: {containers: [{name: a}, {name: b}]}, status: {phase: "
    "Running, conditions: [{type: Ready, status: 'True'}]}}";
const std::string down = "{apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: down}}";
const std::string leaving =
    "{apiVersion: v1, kind: Pod, metadata: {namespace: shop, name: leaving, deletionTimestamp: '2020-01-01T00:00:00Z'}}";

/// "holds", what is observed, or the error. @param file  the text of a.yaml
std::string said(const std::string& check, const Texts& objects, const std::string& file = "") {
  const std::filesystem::path folder = ::testing::TempDir() + "object-rule-" + std::to_string(::getpid());
  std::filesystem::create_directories(folder);
  std::ofstream(folder / "s.yaml") << "faults: [{kind: power_off, target: one_worker}]\nexpect: {objects: [{" << check << "}]}\n";
  std::ofstream(folder / "a.yaml") << file;
  std::ofstream(folder / "running.yaml") << "{apiVersion: v1, kind: Pod, status: {phase: Running}}";
  std::string wrong;
  try {
    const CompiledCheck compiled = compile_check(load_scenario(folder / "s.yaml").expect.objects.at(0).check, "shop");
    std::vector<client::ObjectPointer> firsts;
    for (const ObjectRule& rule : compiled.rules) {
      RuleTally tally(rule, client::types::pods);
      for (const std::string& text : objects) tally.set(text, std::make_shared<const Json>(runtime::parse_yaml(text).value()));
      if (!tally.holding().holds) wrong += tally.holding().observed;
      firsts.push_back(tally.first());
    }
    for (const auto& test : compiled.across_rules) wrong += test(firsts);
  } catch (const UsageError& error) {
    wrong = error.what();
  }
  std::filesystem::remove_all(folder);
  return wrong.empty() ? "holds" : wrong;
}

TEST(ObjectRule, HoldsOnlyWithEvidence) {
  const std::tuple<std::string, Texts, std::string> rows[] = {
      {"name: up", {up}, "holds"},
      {"selector: a=b", {up, down}, "Pod shop/down (Pending)"},
      {"selector: a=b, cel: 'true'", {}, "Pod with a=b (not found)"},
      {"count: 0", {}, "holds"},
      {"count: 0", {leaving}, "Pod (1 found, expected 0): Pod shop/leaving (Terminating)"},
      {"count: 2", {up, leaving}, "Pod (1 found, expected 2): Pod shop/leaving (Terminating)"},
      {"count: 2", {up, down}, "holds"},
      {"count_min: 1, ready: true", {up, down}, "holds"},
      {"count_min: 2, ready: true", {up, down}, "Pod (1 matching, expected at least 2): Pod shop/down (Pending)"},
      {"condition: ready", {up}, "holds"},
      {"condition: Ready=False", {up}, "Pod shop/up has Ready=True"},
      {"condition: Degraded=False", {up}, "Pod shop/up has no condition Degraded"},
      {"cel: self.status.phase", {up}, "Pod shop/up does not meet `self.status.phase`: its result is not true or false"},
      {"cel: self.typo == 1, count: 0", {up}, "Pod shop/up does not meet `self.typo == 1`: no such key: typo"},
  };
  for (const auto& [check, objects, expected] : rows) EXPECT_EQ(said("kind: Pod, " + check, objects), expected) << check;
}

TEST(ObjectRule, IsRefusedAtLoadWithItsPlace) {
  const std::pair<const char*, const char*> rows[] = {
      {"kind: Pod, cel: 'self.a =='", "s.yaml:2:37: expect.objects[0].cel: does not compile at 1:10"},
      {"kind: Pod, cel: status.a", "undeclared reference to 'status'"},
      {"kind: Pod, cel: self.a.isFine()", "isFine() is not supported"},
      {"kind: Pod, cel: self.a + 1", "not true or false"},
      {"kind: Pod, selector: 'a in b'", "expect.objects[0].selector"},
      {"kind: Pod, count: 1, count_min: 1", "stands beside"},
      {"kind: Pod, within: 1s, always: true", "stands beside `always`"},
      {"name: a", "kind: is missing"},
      {"assert: a.yaml, count: 1", "names its own objects"},
      {"assert: 01-errors.yaml", "under the key `errors`"},
      {"assert: none.yaml", "does not exist"},
  };
  for (const auto& [check, expected] : rows) EXPECT_THAT(said(check, {}), HasSubstr(expected));
}

TEST(AssertFile, IsEvaluatedOrRefusedByName) {
  const std::string pod = "apiVersion: v1\nkind: Pod\n", kuttl = "apiVersion: kuttl.dev/v1beta1\nkind: TestAssert\n",
                    test = "apiVersion: chainsaw.kyverno.io/v1alpha1\nkind: Test\n";
  const std::string references = kuttl + "resourceRefs: [{apiVersion: v1, kind: Pod, name: up, ref: p}]\n";
  const std::pair<std::string, const char*> rows[] = {
      {kuttl + "timeout: 9\n---\n" + pod + "status: {phase: Running}", "holds"},
      {pod + "status: {phase: Failed}", R"(does not match a.yaml:1: .status.phase is "Running", expected "Failed")"},
      {pod + "spec: {containers: [{name: a}]}", ".spec.containers has 2 items, expected 1"},
      {pod + "spec: {nodeName: x}", ".spec.nodeName is missing"},
      {pod + "metadata: {namespace: ($namespace)}\nstatus:\n  (conditions[?type == 'Ready']): [{status: 'True'}]", "holds"},
      {pod + "spec:\n  ~.(containers): {name: a}", R"([1].name is "b")"},
      {pod + "spec:\n  (length(containers))->count:\n    ($count > `1`): true", "holds"},
      {pod + "spec:\n  (wildcard('a', b)): true", "a.yaml:4:1: (wildcard('a', b)): the function wildcard() is not supported"},
      {references + "assertAll: [{celExpr: has(p.spec)}]", "holds"},
      {references + "assertAny: [{celExpr: has(p.none)}]", "does not meet `has(p.none)`"},
      {kuttl + "commands: [{script: 'true'}]", "commands is not supported"},
      {kuttl + "timeout: 9", "asserts nothing"},
      {test + "spec: {bindings: [{name: p, value: Running}], steps: [{try: [{assert: {resource: {apiVersion: v1, kind: Pod, status: "
              "{phase: ($p)}}}}]}]}",
       "holds"},
      {test + "spec: {steps: [{try: [{error: {file: 'run*.yaml'}}]}]}", "1 matching for running.yaml:1, expected at most 0"},
      {test + "spec: {steps: [{try: [{assert: {file: a.yaml}}]}]}", "Test is not supported in this file"},
      {test + "spec: {steps: [{try: [{script: {content: 'true'}}]}]}", "spec.steps[0].try[0].script is not supported"},
  };
  for (const auto& [file, expected] : rows) EXPECT_THAT(said("assert: a.yaml, namespace: shop", {up}, file), HasSubstr(expected)) << file;
  EXPECT_EQ(said("assert: running.yaml", {up, down}), "holds");
  EXPECT_EQ(said("errors: running.yaml", {down}), "holds");
  EXPECT_THAT(said("errors: a.yaml", {down}, pod + "(length(typo)): 1"), HasSubstr("length() is missing"));
}

TEST(ObjectRule, QuotesNoValueOfASecret) {
  const std::string secret = "{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {key: aHVzaA==}}";
  EXPECT_EQ(said("assert: a.yaml", {secret}, "{apiVersion: v1, kind: Secret, metadata: {name: s}, data: {key: b3RoZXI=}}"),
            "Secret s does not match a.yaml:1");
  EXPECT_EQ(said("kind: Secret, cel: 'self[self.data.key]'", {secret}),
            "Secret s does not meet `self[self.data.key]`: it cannot be evaluated");
}

}  // namespace skidpad::scenario::object_rule_test
