#include "fakes/kube_apiserver/crd/cel_rules.hpp"

#include <gtest/gtest.h>

namespace skidpad::fakes::kube_apiserver {
namespace {

TEST(CelRules, SayWhatTheRealServerSays) {
  const Json schema = Json::parse(
      R"SCHEMA({"type":"object","x-kubernetes-validations":[{"rule":"self.metadata.name != 'bad'","message":"bad name"}],"properties":{"spec":{"type":"object",
    "x-kubernetes-validations":[{"rule":"self.min <= self.max","messageExpression":"'%d > %d'.format([self.min, self.max])","fieldPath":".min","reason":"FieldValueForbidden"}],
    "properties":{"fix":{"type":"string","x-kubernetes-validations":[{"rule":"self == oldSelf","message":"fix is immutable"}]},
                  "list":{"type":"array","items":{"type":"object","x-kubernetes-validations":[{"rule":"self.need > 0"}]}}}}}})SCHEMA");
  struct Row {
    const char* now;
    const char* old;
    const char* expected;
  };
  const Row rows[] = {
      {R"({"metadata":{"name":"a"},"spec":{"min":1,"max":2,"fix":"x"}})", "null", ""},
      {R"({"metadata":{"name":"bad"},"spec":{"min":3,"max":2}})", "null",
       "<nil>: Invalid value: \"object\": bad name | spec.min: Forbidden: 3 > 2"},
      {R"({"metadata":{"name":"a"},"spec":{"min":1,"max":2,"fix":"y"}})", R"({"metadata":{"name":"a"},"spec":{"min":1,"max":2,"fix":"x"}})",
       "spec.fix: Invalid value: \"string\": fix is immutable"},
      {R"({"metadata":{"name":"a"},"spec":{"min":1,"max":2,"list":[{}]}})", "null",
       "spec.list[0]: Invalid value: \"object\": no such key: need evaluating rule: self.need > 0"},
      {R"({"metadata":{"name":"a"},"spec":{"min":3,"max":2}})", R"({"metadata":{"name":"b"},"spec":{"min":3,"max":2}})", ""},
  };
  for (const Row& row : rows) {
    FieldErrors errors;
    check_rules(Json::parse(row.now), Json::parse(row.old), schema, "", errors);
    std::string all;
    for (const FieldError& error : errors) all += (all.empty() ? "" : " | ") + error.field + ": " + error.message;
    EXPECT_EQ(all, row.expected) << row.now;
  }
}

// kube-apiserver 1.33 accepts the first, which is what Traefik does with two timeouts in each of any number of routes.
TEST(CelRules, CostLittleWhereTheyCompareDurationsOrReadNumbersAsText) {
  const auto errors_of = [](const std::string& rule) {
    const Json either{{"x-kubernetes-int-or-string", true}};
    const Json schema{{"type", "object"}, {"properties", {{"a", either}, {"b", either}}}, {"x-kubernetes-validations", {{{"rule", rule}}}}};
    FieldErrors errors;
    RuleBudget budget;
    check_rule_texts(schema, {.count_max = 10'000}, budget, errors);
    return errors.size();
  };
  const std::string times = "[self.a, self.b].map(t, string(t).matches('^[0-9]+$') ? duration(string(t) + 's') : duration(string(t)))";
  EXPECT_EQ(errors_of("[" + times + "].all(d, d[0] == duration('0s') || d[0] <= d[1])"), 0U);
  EXPECT_EQ(errors_of("string(self.a).matches('^[0-9]+$')"), 1U);
}

TEST(CelRules, AreLeftWhereTheyCostTooMuch) {
  const Json schema = Json::parse(
      R"SCHEMA({"type":"object","properties":{"a":{"type":"array","items":{"type":"array","x-kubernetes-validations":[{"rule":"self.all(x, self.all(y, true))"}]}},
    "b":{"type":"string","x-kubernetes-validations":[{"rule":"self != 'x'"}]}}})SCHEMA");
  const auto complaints = [&](std::size_t lists, std::size_t items) {
    const Json numbers(std::vector<int>(items, 1));
    const Json object = {{"a", std::vector<Json>(lists, numbers)}, {"b", "x"}};
    FieldErrors errors;
    check_rules(object, Json(), schema, "", errors);
    return errors;
  };
  EXPECT_EQ(complaints(1, 575).back().field, "b");  // the real server draws the line there, too
  const FieldErrors one = complaints(1, 577);
  ASSERT_EQ(one.size(), 1U);
  EXPECT_EQ(one[0].message,
            "Invalid value: \"array\": 'operation cancelled: actual cost limit exceeded': no further validation rules will be run due to "
            "call cost exceeds limit for rule: "
            "self.all(x, self.all(y, true))");
  const FieldErrors many = complaints(100, 300);
  ASSERT_EQ(many.size(), 1U);
  EXPECT_EQ(many[0].message,
            "Invalid value: \"array\": validation failed due to running out of cost budget, no further validation rules will be run");
}

}  // namespace
}  // namespace skidpad::fakes::kube_apiserver
