// A controller that fails once, one that fails again and again, and one that has a reason to.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using std::chrono::seconds;

class LooksStory : public testing::Story {
 public:
  LooksStory() { record.header.timers = history::kubernetes(); }
  /// A scrape every ten seconds; so many looks failed before each.
  void failures(const std::vector<double>& each) {
    for (const double more : each) {
      now_ += seconds(10);
      for (const auto& [result, value] : {std::pair("success", double(now_.count())), std::pair("error", count_ += more)}) {
        history::MetricSample sample;
        sample.time = now_;
        sample.target = "10.0.0.1:9100";
        sample.metric = "controller_reconcile_total";
        sample.labels["result"] = result;
        sample.value = value;
        record.metrics.push_back(std::move(sample));
      }
    }
  }
  void fault(const char* node) {
    event("fault_injected", "partition", {{"fault_kind", "partition"}, {"effects", {"node_silent"}}, {"targets", {node}}});
  }
  Verdict verdict() { return testing::judged(guarantee::looks_succeed, record).verdict; }

 private:
  double count_ = 0;
};

TEST(LooksSucceed, HasNothingToSayWithoutCounters) { EXPECT_EQ(LooksStory().verdict(), Verdict::not_applicable); }

TEST(LooksSucceed, BearsWithAFewFailures) {
  LooksStory story;
  story.failures({0, 1, 0, 1, 0, 1, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 0, 1, 1});
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(LooksSucceed, FailsIfAControllerFailsAgainAndAgain) {
  LooksStory story;
  story.event("object", "Node/worker-1", {{"worker", true}});
  story.fault("worker-1");
  story.failures({0, 1, 0, 1, 1, 1});
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(LooksSucceed, AllowsForTheTimeWithoutAnyApiServer) {
  LooksStory story;
  story.event("level", "api", {{"healthy", 0}, {"wanted", 1}});
  story.failures({0, 1, 0, 1, 1, 1});
  story.event("level", "api", {{"healthy", 1}, {"wanted", 1}});
  EXPECT_EQ(story.verdict(), Verdict::pass);
  story.failures({0, 0, 0, 0, 1, 1, 1, 1});
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(LooksSucceed, AllowsForAWorkerThatLosesPackets) {
  LooksStory story;
  story.event("object", "Node/worker-1", {{"worker", true}});
  story.event("fault_injected", "loss", {{"fault_kind", "packet_loss"}, {"effects", {"member_hit"}}, {"targets", {"worker-1"}}});
  story.failures({0, 1, 0, 1, 1, 1});
  story.event("fault_healed", "loss", Json::object());
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(LooksSucceed, AllowsForWhatLingersOfAFaultAndForNoMore) {
  for (const auto& [lingers_ms, verdict] : {std::pair(60'000, Verdict::pass), std::pair(1'000, Verdict::fail)}) {
    LooksStory story;
    story.event("fault_injected", "jump", {{"fault_kind", "clock_jump"}, {"targets", {"control-plane-1"}}, {"lingers_ms", lingers_ms}});
    story.event("fault_healed", "jump", Json::object());
    story.failures({0, 0, 0, 0, 0, 1, 1, 1, 1});
    EXPECT_EQ(story.verdict(), verdict) << lingers_ms;
  }
}

TEST(LooksSucceed, AllowsForAControlPlaneThatIsAway) {
  LooksStory story;
  story.fault("control-plane-1");
  story.failures({0, 1, 0, 1, 1, 1});
  story.event("fault_healed", "partition", Json::object());
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(LooksSucceed, AllowsNothingForAFaultWithoutEffects) {
  LooksStory story;
  story.inject("own_kind", {"control-plane-1"});
  story.failures({0, 1, 0, 1, 1, 1});
  story.heal("own_kind");
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
