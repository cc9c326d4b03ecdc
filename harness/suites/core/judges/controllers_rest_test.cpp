// A controller that rests, one that is busy, and one that spins.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// A scrape a second; so many reconciles in each. There is always something to do, or never.
history::RunRecord reconciling(const std::vector<double>& each, bool is_busy = true, bool is_steady = true) {
  testing::Story story;
  story.record.header.timers.healer_poll_interval = 1s;
  story.steady("before", is_steady);
  double count = 0;
  for (const double more : each) {
    if (is_busy) story.event("object", "Pod/default/web", Json::object());
    else story.wait(1s);
    story.record.metrics.push_back({story.now(), "10.0.0.1:9100", "controller_reconcile_total", {}, count += more});
  }
  story.end();
  return story.record;
}

Verdict verdict_on_rest(const history::RunRecord& record) { return testing::judged(guarantee::controllers_rest, record).verdict; }

TEST(ControllersRest, WantFewReconcilesWhereNothingHappens) {
  EXPECT_EQ(verdict_on_rest(reconciling({1, 1, 1, 1, 1, 1, 1, 1}, false)), Verdict::pass);
  EXPECT_EQ(verdict_on_rest(reconciling({8, 8, 8, 8, 8, 8, 8, 8}, false)), Verdict::fail);
  EXPECT_EQ(verdict_on_rest(reconciling({8, 8, 8, 8, 8, 8, 8, 8}, true)), Verdict::not_applicable);
  EXPECT_EQ(verdict_on_rest(reconciling({8, 8, 8, 8, 8, 8, 8, 8}, false, false)), Verdict::not_applicable) << "it may have something to do";
}

TEST(ControllersRest, TellsABusyOneFromOneThatSpins) {
  EXPECT_EQ(verdict_on_rest(reconciling({})), Verdict::not_applicable);
  EXPECT_EQ(verdict_on_rest(reconciling({1, 1, 1, 1, 1, 1, 1, 1})), Verdict::not_applicable);
  EXPECT_EQ(verdict_on_rest(reconciling({1, 1, 1, 90, 90, 90, 90, 90})), Verdict::not_applicable);
  EXPECT_EQ(verdict_on_rest(reconciling({1, 90, 90, 90, 90, 90, 90, 90})), Verdict::fail);
}

TEST(ControllersRest, IsUnknownWhereItIsAskedForAndTheIdleTimeIsTooShort) {
  for (const auto& [scrapes, verdict] : {std::pair(6U, Verdict::pass), std::pair(5U, Verdict::unknown)}) {
    history::RunRecord record = reconciling(std::vector<double>(scrapes, 1), false);
    record.header.expectations.guarantees = {"controllers_rest"};
    const std::vector<Guarantee> all = judge(record).guarantees;
    const auto rest = std::ranges::find(all, "controllers_rest", &Guarantee::name);
    ASSERT_NE(rest, all.end());
    EXPECT_EQ(rest->verdict, verdict) << rest->reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
