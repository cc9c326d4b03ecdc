// Hand-overs as they are, and the smallest doubled control planes.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/self_hosting/judges.hpp"

namespace skidpad::suites::self_hosting {
namespace {

struct Look {
  int at_seconds;
  const char* node;
  Json ports;
};

TEST(NoDoubleControlPlane, WaitsWhilePacketsAreLost) {
  for (const auto& [fault, node, verdict] : {std::tuple("packet_loss", "a", Verdict::pass), std::tuple("clock_jump", "a", Verdict::fail), std::tuple("partition", "a", Verdict::pass), std::tuple("partition", "b", Verdict::fail)}) {
    testing::Story story;
    story.record.header.timers = history::fast();
    story.event(history::event_kind::fault_injected, "it", {{"fault_kind", fault}, {"targets", {node}}});
    story.event(ApiServers::kind, "a", {{"ports", {{"6443", 2}}}});
    story.wait(30s);
    story.event(history::event_kind::fault_healed, "it", Json::object());
    story.event(ApiServers::kind, "a", {{"ports", {{"6443", 1}}}});
    story.end();
    EXPECT_EQ(testing::judged(guarantee::no_double_control_plane, story.record).verdict, verdict) << fault;
  }
}

TEST(NoDoubleControlPlane, TellsHandOversFromTwoAtOnce) {
  const Json none = Json::object(), one = {{"6443", 1}}, two = {{"6443", 2}}, temporary = {{"6440", 1}}, both = {{"6440", 1}, {"6443", 1}};
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<Look> looks;
  } cases[] = {
      {"nobody looked", Verdict::unknown, {}},
      {"one each", Verdict::pass, {{1, "a", one}, {1, "b", one}}},
      {"bootstrap and pivot", Verdict::pass, {{1, "a", temporary}, {5, "a", both}, {5, "b", one}, {9, "a", one}}},
      {"a copy's hand-over", Verdict::pass, {{1, "a", one}, {20, "a", two}, {24, "a", one}}},
      {"recovered when all are gone", Verdict::pass, {{1, "a", one}, {20, "a", none}, {22, "a", temporary}, {25, "a", one}}},
      {"parent and copy side by side", Verdict::fail, {{1, "a", one}, {20, "a", two}, {27, "a", one}}},
      {"to the end", Verdict::fail, {{1, "a", two}}},
      {"recovered beside a living one", Verdict::fail, {{1, "a", one}, {1, "b", one}, {20, "a", none}, {22, "a", temporary}, {25, "a", one}}},
      {"never taken away", Verdict::fail, {{1, "a", temporary}, {3, "a", both}}},
  };
  for (const auto& each : cases) {
    history::RunRecord record;
    record.header.timers.node_monitor_grace_period = 2500ms;
    for (const Look& look : each.looks) {
      history::Event event;
      event.time = std::chrono::seconds(look.at_seconds);
      event.kind = ApiServers::kind;
      event.subject = look.node;
      event.fields = {{"ports", look.ports}};
      record.events.push_back(std::move(event));
    }
    history::Event end;
    end.time = 60s;
    end.kind = history::event_kind::phase;
    end.subject = "cleanup";
    record.events.push_back(std::move(end));
    const Guarantee result = testing::judged(guarantee::no_double_control_plane, record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(Bootstrapped, FailsWhereTheControlPlaneNeverCameUp) {
  history::RunRecord record;
  EXPECT_EQ(testing::judged(guarantee::bootstrapped, record).verdict, Verdict::not_applicable);
  history::Event event;
  event.kind = Bootstrapped::kind;
  event.fields = {{"error", ""}};
  record.events = {event};
  EXPECT_EQ(testing::judged(guarantee::bootstrapped, record).verdict, Verdict::pass);
  record.events[0].fields = {{"error", "waited in vain"}};
  EXPECT_EQ(testing::judged(guarantee::bootstrapped, record).verdict, Verdict::fail);
}

TEST(NoDoubleControlPlane, CountsNoSkippedTime) {
  testing::Story story;
  story.record.header.timers = history::fast();
  story.event(ApiServers::kind, "a", {{"ports", {{"6443", 2}}}});
  story.event(history::event_kind::fault_injected, "skip", {{"fault_kind", "skip_time"}, {"effects", {"time_skipped"}}});
  story.wait(24h);
  story.event(history::event_kind::fault_healed, "skip", Json::object());
  story.event(ApiServers::kind, "a", {{"ports", {{"6443", 1}}}});
  story.end();
  EXPECT_EQ(testing::judged(guarantee::no_double_control_plane, story.record).verdict, Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::self_hosting
