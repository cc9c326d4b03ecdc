#include <gtest/gtest.h>

#include <set>

#include "harness/check/guarantee_type.hpp"
#include "harness/check/judge.hpp"

namespace skidpad::check {
namespace {

TEST(GuaranteeTypes, HaveNamesOfTheirOwnAndAllThatTheirReadersNeed) {
  std::set<std::string_view> names;
  for (const GuaranteeType* type : guarantee_types()) {
    EXPECT_TRUE(names.insert(type->name).second) << type->name;
    EXPECT_EQ(type->name.find_first_not_of("abcdefghijklmnopqrstuvwxyz_"), std::string_view::npos) << type->name;
    EXPECT_FALSE(type->claim.empty()) << type->name;
    EXPECT_NE(type->judge == nullptr, type->judge_faults == nullptr) << type->name;
    EXPECT_FALSE(type->details.empty()) << type->name;
  }
}

TEST(GuaranteeTypes, AreJudgedWhenAskedForAndNeverHeldByARunThatRecordedNothing) {
  history::RunRecord record;
  for (const Guarantee& guarantee : judge(record).guarantees) {
    EXPECT_NE(guarantee.verdict, Verdict::pass) << guarantee.name;
    EXPECT_FALSE(guarantee.reason.empty()) << guarantee.name;
  }
  for (const GuaranteeType* type : guarantee_types()) record.header.expectations.guarantees.emplace_back(type->name);
  for (const Guarantee& guarantee : judge(record).guarantees) {
    EXPECT_EQ(guarantee.verdict, Verdict::unknown) << guarantee.name << ": " << guarantee.reason;
  }
}

}  // namespace
}  // namespace skidpad::check
