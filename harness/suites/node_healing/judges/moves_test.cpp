#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// One Deployment of two pods, which somebody takes from an open node, or a cordoned one, so often.
Verdict after_moves(int moves, bool is_cordoned, int node_losses = 0) {
  testing::Story story;
  story.event(history::event_kind::object, "Node/worker-1", {{"change", "added"}, {"healthy", true}, {"unschedulable", is_cordoned}});
  const auto tell = [&](int pod, const char* change, bool leaves) {
    story.event(history::event_kind::object, "Pod/default/web-5d4f9c-x" + std::to_string(pod),
                {{"change", change}, {"layer", "workload"}, {"node", "worker-1"}, {"deleting", leaves}});
  };
  tell(0, "added", false);
  tell(1, "added", false);
  for (int change = 0; change < 2 * node_losses; ++change) {
    story.event(history::event_kind::object, "Node/worker-2", {{"healthy", change % 2 == 0}});
  }
  for (int move = 0; move < moves; ++move) {
    tell(move, "modified", true);
    tell(move, "deleted", true);
    tell(move + 2, "added", false);
  }
  story.end();
  return testing::judged(guarantee::moves_bounded, story.record).verdict;
}

TEST(Moves, AreBounded) {
  EXPECT_EQ(after_moves(0, false), Verdict::not_applicable);
  EXPECT_EQ(after_moves(2, false), Verdict::pass);
  EXPECT_EQ(after_moves(3, false), Verdict::fail);
  EXPECT_EQ(after_moves(4, false, 1), Verdict::pass);
  EXPECT_EQ(after_moves(5, false, 1), Verdict::fail);
  EXPECT_EQ(after_moves(9, true), Verdict::not_applicable);
}

TEST(Moves, WaitForTheSuccessorOfTheLast) {
  // Where the successor goes: nowhere, back, or elsewhere.
  for (const std::string successors_node : {"", "worker-1", "worker-2"}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(history::event_kind::object, "Node/worker-1", {{"change", "added"}, {"healthy", true}});
    const auto tell = [&](const std::string& pod, const char* change, const std::string& node = "worker-1") {
      story.event(history::event_kind::object, "Pod/default/web-5d4f9c-" + pod,
                  {{"change", change}, {"layer", "workload"}, {"node", node}});
    };
    for (const char* pod : {"a", "b", "c"}) tell(pod, "added");
    for (const std::string pod : {"a", "b"}) {
      tell(pod, "deleted");
      story.event(history::event_kind::kubernetes_event, "Pod/web-5d4f9c-" + pod, {{"reason", "PodSpread"}});
      if (!successors_node.empty()) tell(pod + "2", "added", successors_node);
    }
    EXPECT_EQ(testing::judged(guarantee::moves_bounded, story.record).verdict,
              successors_node == "worker-2" ? Verdict::pass : Verdict::fail)
        << successors_node;
  }
}

TEST(Moves, ThatAreToldTookPlace) {
  for (const bool leaves : {true, false}) {
    testing::Story story;
    story.event(history::event_kind::object, "Node/worker-1", {{"change", "added"}, {"healthy", true}});
    story.event(history::event_kind::object, "Pod/default/web-5d4f9c-x",
                {{"change", "added"}, {"layer", "workload"}, {"node", "worker-1"}});
    story.event(history::event_kind::kubernetes_event, "Pod/web-5d4f9c-x", {{"reason", "PodSpread"}});
    story.event(history::event_kind::object, "Pod/default/web-5d4f9c-x",
                {{"change", "modified"}, {"layer", "workload"}, {"node", "worker-1"}, {"deleting", leaves}});
    story.wait(std::chrono::seconds(10));
    story.end();
    EXPECT_EQ(testing::judged(guarantee::moves_bounded, story.record).verdict, leaves ? Verdict::pass : Verdict::fail);
  }
}

TEST(Moves, WaitUntilAllOthersAreReady) {
  for (const auto& [seconds_unready, phase, verdict] :
       {std::tuple(1, "Running", Verdict::pass), std::tuple(60, "Running", Verdict::fail), std::tuple(60, "Failed", Verdict::pass)}) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(history::event_kind::object, "Node/worker-1", {{"change", "added"}, {"healthy", true}});
    const auto tell = [&](const std::string& pod, const char* change, bool is_ready) {
      story.event(history::event_kind::object, "Pod/default/web-5d4f9c-" + pod,
                  {{"change", change}, {"layer", "workload"}, {"node", "worker-1"}, {"healthy", is_ready}});
    };
    tell("a", "added", true);
    story.event(history::event_kind::object, "Pod/default/web-5d4f9c-b",
                {{"change", "added"}, {"layer", "workload"}, {"node", "worker-1"}, {"phase", phase}});
    story.wait(std::chrono::seconds(seconds_unready));
    tell("a", "deleted", false);
    story.event(history::event_kind::kubernetes_event, "Pod/web-5d4f9c-a", {{"reason", "PodSpread"}});
    EXPECT_EQ(testing::judged(guarantee::moves_bounded, story.record).verdict, verdict) << seconds_unready;
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
