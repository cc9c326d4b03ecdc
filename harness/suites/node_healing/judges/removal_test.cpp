// What a replaced worker leaves, and the order in which its machine, its Node and its pods go.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

using testing::told;

/// Of the record in which "a" is also replaced, from 10 s on.
Guarantee cleared(history::RunRecord record, Duration finished) {
  for (const auto& [time, state] : {std::pair<Duration, const char*>(10s, "started"), {finished, "finished"}}) {
    record.events.push_back({.time = time, .kind = "remediation", .subject = "a", .fields = {{"state", state}}});
  }
  std::ranges::stable_sort(record.events, {}, &history::Event::time);
  return testing::judged(guarantee::replaced_nodes_cleared, record);
}

TEST(Cleared, IsAWorkerThatWasCordonedAndWhosePodsWentWithIt) {
  struct Case {
    const char* name;
    bool cordoned;
    Duration pod_left;
    Verdict verdict;
  };
  for (const Case& it : {Case{"cordoned and emptied", true, 13s, Verdict::pass}, Case{"not cordoned", false, 13s, Verdict::fail},
                         Case{"pods left to the garbage collector", true, 60s, Verdict::fail}}) {
    const history::RunRecord record = told([&it](history::Recorder& recorder) {
      recorder.object(1s, "Pod/default/p", "added", "workload", true, {{"node", "a"}});
      recorder.object(12s, "Node/a", "deleted", "nodes", false, {{"unschedulable", it.cordoned}});
      recorder.object(it.pod_left, "Pod/default/p", "deleted", "workload", false, {{"node", "a"}});
    });
    EXPECT_EQ(cleared(record, 90s).verdict, it.verdict) << it.name;
  }
}

TEST(Cleared, NeedsNoCordonOfANodeThatSomebodyElseDeleted) {
  const history::RunRecord record = told([](history::Recorder& recorder) { recorder.object(5s, "Node/a", "deleted", "nodes", false); });
  EXPECT_EQ(cleared(record, 90s).verdict, Verdict::pass);
}

TEST(Cleared, AllowsForAnOwnerWhoDeletesTheNodeAndForLockedMachines) {
  for (const bool excused : {true, false}) {
    const history::RunRecord record = told([excused](history::Recorder& recorder) {
      recorder.object(1s, "Pod/default/p", "added", "workload", true, {{"node", "a"}});
      for (const char* worker : {"Node/a", "Node/b"}) recorder.object(1s, worker, "added", "nodes", true, {{"worker", true}});
      recorder.event(9s, history::event_kind::fault_injected, "lock",
                     {{"fault_kind", excused ? "machines_locked" : "partition"}, {"targets", {"b"}}});
      recorder.object(12s, "Node/a", "deleted", "nodes", false);
      recorder.event(12s, history::event_kind::fault_injected, "deletion",
                     {{"fault_kind", excused ? "delete_node" : "partition"}, {"targets", {"a"}}});
      recorder.event(40s, history::event_kind::fault_healed, "lock", Json::object());
      recorder.object(45s, "Pod/default/p", "deleted", "workload", false, {{"node", "a"}});
    });
    const Guarantee result = cleared(record, 90s);
    EXPECT_EQ(result.verdict, excused ? Verdict::pass : Verdict::fail) << result.reason;
  }
}

TEST(Cleared, AllowsForAHealerThatIsFrozenButNotForTheTimeAfterIt) {
  for (const auto& [left, verdict] : {std::pair(60s, Verdict::pass), std::pair(80s, Verdict::fail)}) {
    const history::RunRecord record = told([left](history::Recorder& recorder) {
      recorder.object(1s, "Pod/default/p", "added", "workload", true, {{"node", "a"}});
      recorder.object(5s, "Node/a", "deleted", "nodes", false);
      recorder.event(11s, history::event_kind::fault_injected, "freeze",
                     {{"fault_kind", "stop_process"}, {"process", "node_healer"}, {"targets", {"control-plane-1"}}});
      recorder.event(52s, history::event_kind::fault_healed, "freeze", Json::object());
      recorder.object(left, "Pod/default/p", "deleted", "workload", false, {{"node", "a"}});
    });
    EXPECT_EQ(cleared(record, 90s).verdict, verdict);
  }
}

TEST(Cleared, AllowsForTheRestOfAHealerWhoseCallsFailed) {
  for (const auto& [left, verdict] : {std::pair(90s, Verdict::pass), std::pair(110s, Verdict::fail)}) {
    const history::RunRecord record = told([left](history::Recorder& recorder) {
      recorder.object(1s, "Pod/default/p", "added", "workload", true, {{"node", "a"}});
      recorder.object(5s, "Node/a", "deleted", "nodes", false);
      recorder.event(10s, history::event_kind::fault_injected, "lock",
                     {{"fault_kind", "machines_locked"}, {"effects", {"machines_locked"}}});
      recorder.event(40s, history::event_kind::fault_healed, "lock", Json::object());
      recorder.object(left, "Pod/default/p", "deleted", "workload", false, {{"node", "a"}});
    });
    EXPECT_EQ(cleared(record, 120s).verdict, verdict);
  }
}

TEST(MachineFirst, ASilentWorkerKeepsNodeAndPodsWhileItsMachineCannotBeDeleted) {
  const auto verdict = [](const char* deleted, bool is_locked, bool has_power) {
    testing::Story story;
    if (is_locked) story.inject("machines_locked", {});
    story.inject("power_off", {"a"});
    if (has_power) story.heal("power_off");
    story.event("object", deleted, {{"change", "deleted"}, {"node", "a"}});
    return testing::judged(guarantee::machine_gone_first, story.record).verdict;
  };
  for (const char* subject : {"Node/a", "Pod/default/p"}) {
    EXPECT_EQ(verdict(subject, true, false), Verdict::fail) << subject;
    EXPECT_EQ(verdict(subject, true, true), Verdict::pass) << "with power its kubelet ends " << subject;
    EXPECT_EQ(verdict(subject, false, false), Verdict::not_applicable) << subject;
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
