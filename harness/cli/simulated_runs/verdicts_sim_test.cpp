// Small scenarios of the kind that users write first get the verdict that their first comment states, and a failure names its cause.
#include <gmock/gmock.h>

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli {
namespace {

using check::Verdict;
using ::testing::AllOf;
using ::testing::Contains;
using ::testing::HasSubstr;

class RightVerdict : public ::testing::Test {
 protected:
  void SetUp() override {
    if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  }
  static check::Judgement judged(const std::string& name) {
    return check::judge(run(scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/verdicts/" + name + ".yaml"), 1).texts, name);
  }
};

TEST_F(RightVerdict, EtcdAtItsQuotaFailsWithItsAlarm) {
  const check::Judgement judgement = judged("etcd-at-its-quota");
  EXPECT_EQ(judgement.verdict, Verdict::fail) << reasons(judgement);
  EXPECT_THAT(judgement.causes, Contains(HasSubstr("NOSPACE")));
}

TEST_F(RightVerdict, AProbeThatWaitsIsDown) {
  const check::Judgement judgement = judged("patient-probe");
  EXPECT_EQ(named(judgement, "downtime_within_limit").verdict, Verdict::fail) << reasons(judgement);
  EXPECT_NEAR(runtime::seconds(judgement.probes.at(0).downtime), 15, 2);
}

TEST_F(RightVerdict, AnUpgradeThatABudgetHoldsFailsWithPodAndBudget) {
  const check::Judgement judgement = judged("budget-holds-upgrade");
  EXPECT_EQ(judgement.verdict, Verdict::fail) << reasons(judgement);
  EXPECT_THAT(judgement.causes, Contains(AllOf(HasSubstr("PodDisruptionBudget default/search"), HasSubstr("pod default/search-"))));
  EXPECT_FALSE(judgement.recovery.recovery_time.has_value());
}

TEST_F(RightVerdict, ALayerWithoutObjectsEndsWithNone) {
  const check::Judgement judgement = judged("bootstrapper-by-hand-same-end");
  EXPECT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
}

TEST_F(RightVerdict, WaiversThatNoBundledScenarioNeedsHaveARunThatDoes) {
  for (const auto& file : std::filesystem::directory_iterator(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/waivers")) {
    std::string waiver = file.path().stem();
    std::ranges::replace(waiver, '-', '_');
    const check::Judgement judgement = check::judge(run(scenario::load_scenario(file.path()), 1).texts, waiver);
    EXPECT_EQ(judgement.verdict, waiver == "quorum_slowed" ? Verdict::unknown : Verdict::pass) << reasons(judgement);
    const auto uses_it = ::testing::Field(&check::Guarantee::waived, Contains(::testing::Field(&check::Waived::waivers, Contains(waiver))));
    EXPECT_TRUE(::testing::Value(judgement.guarantees, Contains(uses_it))) << waiver;
  }
}

}  // namespace
}  // namespace skidpad::cli
