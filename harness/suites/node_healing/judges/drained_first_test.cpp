#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

struct Replacement {
  bool is_evicted = false;
  runtime::Duration drained_for = 10s;
  const char* loses_power = nullptr;
  const char* gone_in_phase = nullptr;
  bool is_healer_down = false;  ///< for all that time
};

Verdict verdict_of(const Replacement& it) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  for (const char* node : {"Node/a", "Node/b"}) story.event(history::event_kind::object, node, {{"worker", true}, {"healthy", true}});
  story.event(history::event_kind::object, "Pod/default/web", {{"layer", "workload"}, {"node", "a"}});
  story.event(history::event_kind::remediation, "a", {{"state", "started"}});
  if (it.is_healer_down) {
    story.event(history::event_kind::fault_injected, "kill",
                {{"fault_kind", "kill_process"}, {"process", "node_healer"}, {"effects", {"process_ended"}}, {"targets", {"c"}}});
  }
  for (const Duration end = story.now() + it.drained_for; story.now() < end; story.wait(5s)) {
    story.record.metrics.push_back({story.now(), "c", "up", {{"job", "node-healer"}}, it.is_healer_down ? 0.0 : 1.0});
  }
  if (it.is_healer_down) {
    story.event(history::event_kind::fault_healed, "kill", Json::object());
    story.event(history::event_kind::object, "Lease/kube-system/node-healer", {{"holder", "next"}});
  }
  if (it.is_evicted) {
    story.event(history::event_kind::object, "Pod/default/web", {{"layer", "workload"}, {"node", "a"}, {"deleting", true}});
  }
  if (it.gone_in_phase != nullptr) {
    story.event(history::event_kind::object, "Pod/default/web",
                {{"layer", "workload"}, {"node", "a"}, {"change", "deleted"}, {"phase", it.gone_in_phase}});
  }
  if (it.loses_power != nullptr) {
    story.event(history::event_kind::fault_injected, "off", {{"fault_kind", "power_off"}, {"targets", {it.loses_power}}});
  }
  story.event(history::event_kind::object, "Node/a", {{"worker", true}, {"healthy", false}});
  story.end();
  return testing::judged(guarantee::drained_before_replaced, story.record).verdict;
}

TEST(DrainedFirst, FailsWhereAWorkerThatWasWellGoesWithItsPods) {
  EXPECT_EQ(verdict_of({}), Verdict::fail);
  EXPECT_EQ(verdict_of({.loses_power = "b"}), Verdict::fail);
  EXPECT_EQ(verdict_of({.is_evicted = true}), Verdict::pass);
  EXPECT_EQ(verdict_of({.is_evicted = true, .gone_in_phase = "Succeeded"}), Verdict::pass);
  EXPECT_EQ(verdict_of({.is_evicted = true, .gone_in_phase = "Running"}), Verdict::fail);
  EXPECT_EQ(verdict_of({.drained_for = 5min}), Verdict::pass);
  EXPECT_EQ(verdict_of({.drained_for = 5min, .is_healer_down = true}), Verdict::fail);
  EXPECT_EQ(verdict_of({.loses_power = "a"}), Verdict::pass);
}

Verdict verdict_after_return(runtime::Duration served_for, const char* trouble) {
  testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event(history::event_kind::object, "Node/a", {{"worker", true}, {"healthy", false}});
  story.event(history::event_kind::object, "Pod/default/web", {{"layer", "workload"}, {"node", "a"}});
  story.event(history::event_kind::remediation, "a", {{"state", "started"}});
  story.event(history::event_kind::fault_injected, "trouble", {{"fault_kind", trouble}, {"process", "node_healer"}, {"targets", {"c"}}});
  story.wait(10s);
  story.event(history::event_kind::object, "Node/a", {{"worker", true}, {"healthy", true}});
  story.wait(served_for);
  story.event(history::event_kind::object, "Node/a", {{"worker", true}, {"change", "deleted"}});
  story.end();
  return testing::judged(guarantee::drained_before_replaced, story.record).verdict;
}

TEST(DrainedFirst, FailsWhereAWorkerThatCameBackGoesWithItsPods) {
  EXPECT_EQ(verdict_after_return(90s, "mishap_failing"), Verdict::fail);
  EXPECT_EQ(verdict_after_return(20s, "mishap_failing"), Verdict::not_applicable);
}

}  // namespace
}  // namespace skidpad::suites::node_healing
