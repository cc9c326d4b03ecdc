#include "controllers/etcd_operator/observation.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::etcd_operator {
namespace {

TEST(OtherData, IsOnlyThatWhichDiffersFromSomebodys) {
  const MemberId a{1}, b{2}, c{3};
  using Suspects = std::optional<std::set<MemberId>>;
  struct Case {
    const char* name;
    MembersByData heard;
    Suspects suspects;
  };
  const Case cases[] = {
      {"one against two", {{{9, 1}, {a, b}}, {{9, 2}, {c}}}, std::set{c}},
      {"no majority", {{{9, 1}, {a}}, {{9, 2}, {c}}}, std::set{a, c}},
      {"the alarm has ended for the others", {{{9, 1}, {a}}}, std::set<MemberId>()},
      {"two agree, the third is silent", {{{9, 1}, {a, b}}}, std::set<MemberId>()},
      {"all agree", {{{9, 1}, {a, b, c}}}, std::nullopt},
  };
  for (const Case& one : cases) EXPECT_TRUE(members_with_other_data(one.heard, 3) == one.suspects) << one.name;
}

}  // namespace
}  // namespace skidpad::controllers::etcd_operator
