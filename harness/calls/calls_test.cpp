#include <gmock/gmock.h>

#include "harness/calls/interceptor.hpp"

namespace skidpad::calls::calls_test {

using RulePointer = Interceptor::RulePointer;

const Call scaling{.line = "PUT /apis/apps/v1/namespaces/shop/deployments/web/scale",
                   .verb = "update",
                   .group = "apps",
                   .resource = "deployments",
                   .subresource = "scale",
                   .namespace_name = "shop",
                   .name = "web",
                   .changed_fields = {"spec.replicas"}};

TEST(Pattern, HasThreeSpellings) {
  const std::pair<Pattern, bool> cases[] = {
      {Pattern::of_line("PUT /apis/*/scale"), true},
      {Pattern::of_line("GET /apis/*"), false},
      {Pattern::of_action("update deployments/scale"), true},
      {Pattern::of_action("update deployments.apps/scale"), true},
      {Pattern::of_action("update deployments.example.com/scale"), false},
      {Pattern::of_action("update deployments"), false},
      {Pattern::of_object("update deployments/scale"), false},
      {Pattern::of_object("update deployments.apps/scale"), true},
      {Pattern::of_object("update deployments.apps/scale w*"), true},
      {Pattern::of_object("update deployments.apps/scale other/web"), false},
      {Pattern::of_object(text_of(scaling)), true},
  };
  for (const auto& one : cases) EXPECT_EQ(one.first.matches(scaling), one.second) << "case " << &one - cases;
}

TEST(Choice, SkipsAndThenHitsAsOftenAsAskedAcrossServers) {
  Choice choice({.skip = 3, .times = 2});
  EXPECT_FALSE(choice.takes(scaling, true, {}));
  EXPECT_FALSE(choice.takes(scaling, false, {}));
  EXPECT_EQ(choice.settle(2).drawn, 1) << "another server has drawn two";
  std::string hits;
  for (int call = 0; call < 3; ++call) hits += choice.takes(scaling, true, {}) ? 'x' : '-';
  EXPECT_EQ(hits, "xx-");
  EXPECT_THAT(choice.settle(0).hit, testing::ElementsAre(testing::Pair("update deployments/scale", 2)));
}

RulePointer rule_for(Effect effect, std::int64_t skip, std::string sets = "") {
  const auto rule = std::make_shared<Rule>();
  rule->effect = effect;
  rule->choice = Choice({.skip = skip});
  rule->sets = std::move(sets);
  return rule;
}

TEST(Interceptor, RefusesOnlyACallThatCountsAndLeavesItUncountedForTheOthers) {
  const Interceptor::Rules rules{rule_for(Effect::conflict, 0), rule_for(Effect::failing, 1, "spec"), rule_for(Effect::hold_after, 1),
                                 rule_for(Effect::hold_after, 0, "status")};
  EXPECT_FALSE(Interceptor::may_refuse(rules, false));
  EXPECT_THAT(Interceptor::succeeded(rules, scaling), testing::IsEmpty());
  EXPECT_EQ(Interceptor::refusing(rules, scaling, false), rules[1]);
  EXPECT_EQ(Interceptor::refusing(rules, scaling, true), rules[0]);
  EXPECT_EQ(rules[2]->choice.drawn(), 1);
  EXPECT_THAT(Interceptor::succeeded(rules, scaling), testing::ElementsAre(rules[2]));
}

TEST(Interceptor, GivesEachEffectItsAnswerAndThenCountsNoMore) {
  const std::pair<Effect, int> statuses[] = {
      {Effect::none, 0},      {Effect::conflict, 0},    {Effect::hold_after, 0},       {Effect::throttled, 429},
      {Effect::failing, 500}, {Effect::timed_out, 504}, {Effect::timed_out_after, 504}};
  for (const auto& [effect, status] : statuses) {
    const RulePointer rule = rule_for(effect, 0);
    const auto answer = Interceptor::hit(*rule, scaling);
    EXPECT_EQ(answer ? answer->status : 0, status);
    EXPECT_FALSE(rule->is_armed);
    EXPECT_EQ(rule->held.size(), effect == Effect::hold_after ? 1U : 0U);
  }
}

TEST(Interceptor, DoesNotRepeatAgainOnceARepetitionHasEnded) {
  const RulePointer rule = rule_for(Effect::failing, 0);
  rule->repeats_once_hit = true;
  (void)Interceptor::hit(*rule, scaling);
  EXPECT_EQ(rule->repeats_until, runtime::Instant::max());
  rule->repeats_until = {};
  (void)Interceptor::hit(*rule, scaling);
  EXPECT_EQ(rule->repeats_until, runtime::Instant());
}

}  // namespace skidpad::calls::calls_test
