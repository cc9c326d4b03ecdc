#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

namespace kind = history::event_kind;

/// They explain a minute for a node that has lost its power.
history::Timers timers_of_a_minute() {
  history::Timers timers = history::kubernetes();
  timers.node_monitor_grace_period = 20s;
  timers.toleration = 5s;
  return timers;
}

/// One of two nodes is away from the fault on for `away`, and once more for a second at `again`. With `upgrades` the cluster goes to
/// another release until then.
Guarantee whole_after(runtime::Duration away, std::optional<runtime::Duration> again, runtime::Duration watched, bool upgrades = false) {
  testing::Story story;
  story.record.header.timers = timers_of_a_minute();
  const auto node = [&](bool healthy) {
    story.event(kind::object, "Node/b", {{"change", "modified"}, {"layer", "nodes"}, {"healthy", healthy}});
  };
  story.event(kind::object, "Node/a", {{"change", "added"}, {"layer", "nodes"}, {"healthy", true}});
  node(true);
  story.event(kind::fault_injected, "loss", {{"fault_kind", "power_off"}, {"targets", {"b"}}});
  runtime::Duration passed = away;
  const auto progress = [&](const char* progresses) {
    if (upgrades) story.event("cluster_version", "version", {{"conditions", {{"Progressing", progresses}}}});
  };
  progress("True");
  node(false);
  story.wait(away);
  progress("False");
  if (away < watched) node(true);
  if (again) {
    story.wait(*again - away);
    node(false);
    node(true);
    passed = *again;
  }
  if (passed < watched) story.wait(watched - passed);
  story.event(kind::phase, "steady_state_after", Json::object());
  return testing::judged(guarantee::whole_after_faults, story.record);
}

TEST(WholeAfterFaults, IsJudgedByWhatTheTimersExplain) {
  const runtime::Duration limit = 3 * 60s + 120s;
  EXPECT_EQ(whole_after(50s, {}, 600s).verdict, Verdict::pass);
  EXPECT_EQ(whole_after(limit + 10s, {}, 600s).verdict, Verdict::fail);
  EXPECT_EQ(whole_after(50s, limit + 10s, 600s).verdict, Verdict::fail) << "it did not stay so";
  EXPECT_EQ(whole_after(700s, {}, 700s).verdict, Verdict::fail) << "never";
  EXPECT_EQ(whole_after(limit + 10s, {}, 600s, true).verdict, Verdict::pass) << "an upgrade took so long";
  EXPECT_EQ(whole_after(50s, limit + 70s, 600s, true).verdict, Verdict::fail) << "the upgrade was over";
  EXPECT_EQ(whole_after(200s, {}, 200s).verdict, Verdict::not_applicable) << "the record ends too early to tell";
}

/// A node is away for a minute, and after some rest for `again`.
Guarantee whole_after_both(runtime::Duration again) {
  testing::Story story;
  story.record.header.timers = timers_of_a_minute();
  const auto node = [&](bool healthy) {
    story.event(kind::object, "Node/b", {{"change", "modified"}, {"layer", "nodes"}, {"healthy", healthy}});
  };
  node(true);
  for (const runtime::Duration away : {runtime::Duration(60s), again}) {
    Json fault = {{"fault_kind", "power_off"}, {"targets", {"b"}}};
    if (away == again) fault["trigger"] = {{"when", history::when_recovered}, {"seen", "steady"}, {"sequence", 1}};
    story.event(kind::fault_injected, away == again ? "second" : "first", std::move(fault));
    node(false);
    story.wait(away);
    node(true);
    story.wait(60s);
  }
  story.event(kind::phase, "steady_state_after", Json::object());
  return testing::judged(guarantee::whole_after_faults, story.record);
}

TEST(WholeAfterFaults, GivesNoLongerForTheSecondTime) {
  EXPECT_EQ(whole_after_both(280s).verdict, Verdict::pass);
  EXPECT_EQ(whole_after_both(320s).verdict, Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
