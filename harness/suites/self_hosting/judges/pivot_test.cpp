// Temporary control planes that leave when they can, and the smallest that do not.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

struct PivotLook {
  const char* node;  ///< "" for a fault, with the loss of a disk if `ready`
  int temporary;
  bool ready;
};

TEST(PivotedWhenReady, TellsGoodFromBad) {
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<PivotLook> looks;
  } cases[] = {
      {"none was there", Verdict::not_applicable, {{"a", 0, true}}},
      {"left when all were ready", Verdict::pass, {{"a", 3, false}, {"b", 0, false}, {"b", 0, true}, {"a", 3, true}, {"a", 0, true}}},
      {"one that was ready is away again",
       Verdict::pass,
       {{"a", 3, false}, {"b", 0, true}, {"b", 0, false}, {"a", 3, true}, {"a", 0, true}}},
      {"failed, and began again", Verdict::pass, {{"a", 3, false}, {"a", 0, false}, {"a", 3, false}, {"a", 3, true}, {"a", 0, true}}},
      {"left before all were ready", Verdict::fail, {{"a", 3, false}, {"b", 0, false}, {"a", 3, true}, {"a", 0, true}, {"b", 0, true}}},
      {"left too early before a fault",
       Verdict::fail,
       {{"a", 3, false}, {"a", 0, false}, {"", 0, false}, {"a", 3, false}, {"a", 3, true}, {"a", 0, true}}},
      {"recovered, and left on the word of the past",
       Verdict::fail,
       {{"a", 3, true}, {"a", 0, true}, {"", 0, true}, {"a", 0, false}, {"a", 3, false}, {"a", 0, false}}},
      {"recovered",
       Verdict::pass,
       {{"a", 3, true}, {"a", 0, true}, {"", 0, true}, {"a", 0, false}, {"a", 3, false}, {"a", 3, true}, {"a", 0, true}}},
      {"came back after a fault that took nothing",
       Verdict::fail,
       {{"a", 3, true}, {"a", 0, true}, {"", 0, false}, {"a", 0, false}, {"a", 3, false}, {"a", 3, true}, {"a", 0, true}}},
      {"on two nodes", Verdict::fail, {{"a", 3, true}, {"b", 3, true}, {"a", 0, true}, {"b", 0, true}}},
      {"never left", Verdict::fail, {{"a", 3, true}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.timers = history::kubernetes();
    for (const PivotLook& look : each.looks) {
      history::Event event;
      event.kind = *look.node == '\0' ? history::event_kind::fault_injected : Pivot::kind;
      event.subject = look.node;
      event.fields = {{"temporary", look.temporary}, {"ready", look.ready}};
      if (event.subject.empty()) event.fields = {{"fault_kind", look.ready ? "reinstall_machine" : "power_off"}, {"targets", {"a"}}};
      record.events.push_back(std::move(event));
    }
    record.events.push_back({.kind = "phase", .subject = "cleanup"});
    const Guarantee result = testing::judged(guarantee::pivoted_when_ready, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(PivotedWhenReady, LetsItBeginAgainAfterAFaultThatCannotBringItBack) {
  testing::Story story;
  for (const int temporary : {3, 0}) story.event(Pivot::kind, "a", {{"temporary", temporary}, {"ready", false}});
  story.event(history::event_kind::fault_injected, "mishap",
              {{"fault_kind", "mishap_frozen"}, {"process", "skidpad_bootstrap"}, {"targets", {"a"}}});
  for (const int temporary : {3, 0}) story.event(Pivot::kind, "a", {{"temporary", temporary}, {"ready", true}});
  EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, Verdict::pass);
}

TEST(PivotedWhenReady, FailsIfALeaseHasToRunOut) {
  for (const int seconds_later : {3, 16}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    const auto held_by = [&story](const char* holder) { story.event("object", "Lease/kube-system/kube-scheduler", {{"holder", holder}}); };
    story.event(Pivot::kind, "a", {{"temporary", 3}, {"ready", true}});
    story.event(Pivot::kind, "a", {{"temporary", 0}, {"ready", true}});
    held_by("temporary");
    story.wait(std::chrono::seconds(seconds_later));
    held_by("own");
    EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, seconds_later == 3 ? Verdict::pass : Verdict::fail);
  }
}

TEST(PivotedWhenReady, LetsALeaseRunOutWhoseHolderHadToStartAgain) {
  for (const auto& [dark, verdict] : {std::pair("a", Verdict::pass), std::pair("b", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(Pivot::kind, "a", {{"temporary", 3}, {"ready", true}});
    story.wait(std::chrono::seconds(1));
    story.event(history::event_kind::fault_injected, "cut", {{"fault_kind", "power_off"}, {"targets", {dark}}});
    story.wait(std::chrono::seconds(20));
    story.event(Pivot::kind, "a", {{"temporary", 0}, {"ready", true}});
    for (const char* holder : {"temporary", "own"}) {
      story.event("object", "Lease/kube-system/kube-scheduler", {{"holder", holder}});
      story.wait(std::chrono::seconds(16));
    }
    EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, verdict) << dark;
  }
}

TEST(PivotedWhenReady, LetsALeaseRunOutIfTheBootstrapperEndedJustBefore) {
  for (const auto& [seconds, verdict] : {std::pair(10, Verdict::pass), std::pair(30, Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(Pivot::kind, "a", {{"temporary", 3}, {"ready", true}});
    story.event(history::event_kind::fault_injected, "mishap",
                {{"fault_kind", "mishap_killed"}, {"process", "skidpad_bootstrap"}, {"targets", {"a"}}});
    story.wait(std::chrono::seconds(seconds));
    story.event(Pivot::kind, "a", {{"temporary", 0}, {"ready", true}});
    for (const char* holder : {"temporary", "own"}) {
      story.event("object", "Lease/kube-system/kube-scheduler", {{"holder", holder}});
      story.wait(std::chrono::seconds(16));
    }
    EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, verdict) << seconds;
  }
}

TEST(PivotedWhenReady, LetsALeaseRunOutIfItsHolderCouldNotBeEnded) {
  for (const auto& [node, verdict] : {std::pair("a", Verdict::pass), std::pair("b", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(
        history::event_kind::fault_injected, "hang",
        {{"fault_kind", "stop_process"}, {"process", "kubelet"}, {"targets", {node}}, {"effects", {"node_silent", "process_frozen"}}});
    story.wait(std::chrono::seconds(1));
    for (const int temporary : {3, 0}) story.event(Pivot::kind, "a", {{"temporary", temporary}, {"ready", true}});
    for (const char* holder : {"temporary", "own"}) {
      story.event("object", "Lease/kube-system/kube-scheduler", {{"holder", holder}});
      story.wait(std::chrono::seconds(16));
    }
    story.event(history::event_kind::fault_healed, "hang", Json::object());
    EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, verdict) << node;
  }
}

TEST(PivotedWhenReady, WaitsForALostNodeOnlySoLong) {
  for (const int seconds : {5, 30, 300}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event("fault_injected", "off", {{"fault_kind", "power_off"}, {"targets", {"b"}}});
    story.event(Pivot::kind, "b", {{"temporary", 0}, {"ready", false}});
    story.event(Pivot::kind, "a", {{"temporary", 3}, {"ready", true}});
    story.wait(std::chrono::seconds(seconds));
    story.event(Pivot::kind, "a", {{"temporary", 0}, {"ready", true}});
    story.heal("off");
    EXPECT_EQ(testing::judged(guarantee::pivoted_when_ready, story.record).verdict, seconds == 30 ? Verdict::pass : Verdict::fail)
        << seconds;
  }
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
