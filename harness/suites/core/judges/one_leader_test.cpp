// Instances of a controller that act with its Lease, and without.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

class LeaderStory : public testing::Story {
 public:
  /// With the name of its pod, which records of earlier releases lack.
  void scrape(const std::string& instance, double acts, const std::string& pod = "") {
    now_ += 2s;
    if (!pod.empty()) record.metrics.push_back({now_, instance, "up", {{"pod", pod}}, 1});
    record.metrics.push_back({now_, instance, "controller_etcd_operator_is_leader", {}, 0});
    record.metrics.push_back({now_, instance, "controller_etcd_operator_actions_total", {}, acts});
  }
  /// Four scrapes of each, between which they act so often.
  void both_act(double first, double second) {
    for (const double scrapes : {0, 1, 2, 3}) {
      scrape("a", scrapes * first);
      scrape("b", scrapes * second);
    }
  }
  /// "a" acts once, and then "b".
  void act_in_turn() {
    for (const double acts : {0, 1}) {
      scrape("a", acts);
      scrape("b", acts);
    }
  }
  void handover(Duration ago = {}, const std::string& holder = "b") {
    event("object", "Lease/kube-system/etcd-operator", {{"holder", holder}, {"held_ms", ago / 1ms}});
  }
  Verdict verdict() const { return testing::judged(guarantee::one_leader_acts, record).verdict; }
};

TEST(OneLeaderActs, HasNothingToSayOfOneInstance) {
  LeaderStory story;
  story.scrape("a", 0);
  story.scrape("a", 3);
  EXPECT_EQ(story.verdict(), Verdict::not_applicable);
}

TEST(OneLeaderActs, FailsWhereBothAct) {
  for (const auto& [second, verdict] : {std::pair(0, Verdict::pass), std::pair(1, Verdict::fail)}) {
    LeaderStory story;
    story.both_act(1, second);
    EXPECT_EQ(story.verdict(), verdict) << second;
  }
}

TEST(OneLeaderActs, LetsAnotherActOnlyAfterTheLeaseHasChangedHands) {
  for (const bool changes_between : {true, false}) {
    LeaderStory story;
    if (!changes_between) story.handover();
    story.scrape("a", 0);
    story.scrape("b", 0);
    story.scrape("a", 1);
    if (changes_between) story.handover();
    story.scrape("b", 1);
    story.scrape("b", 2);
    EXPECT_EQ(story.verdict(), changes_between ? Verdict::pass : Verdict::fail);
  }
}

TEST(OneLeaderActs, MayHearOfTheLeaseLongAfter) {
  for (const auto& [held, verdict] : {std::pair<Duration, Verdict>(5min + 2s, Verdict::pass), {1min, Verdict::fail}}) {
    LeaderStory story;
    story.act_in_turn();
    story.wait(5min);
    story.handover(held);
    EXPECT_EQ(story.verdict(), verdict) << describe(held);
  }
}

TEST(OneLeaderActs, FailsWhereTheOnlyActorDoesNotHoldTheLease) {
  for (const auto& [holder, verdict] : {std::pair("pod-a_1f3c", Verdict::pass), std::pair("pod-b_77e0", Verdict::fail)}) {
    LeaderStory story;
    story.handover({}, holder);
    for (const double acts : {0, 1}) {
      story.scrape("a", acts, "pod-a");
      story.scrape("b", 0, "pod-b");
    }
    EXPECT_EQ(story.verdict(), verdict) << holder;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
