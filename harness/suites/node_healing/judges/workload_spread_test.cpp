#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

/// Events as the view of a cluster records them.
class SpreadStory {
 public:
  SpreadStory& node(const std::string& name, Json more = Json::object()) {
    more.update({{"change", "modified"}, {"layer", "nodes"}, {"worker", true}, {"healthy", more.value("healthy", true)}});
    return add("Node/" + name, std::move(more));
  }
  SpreadStory& pod(const std::string& name, const std::string& on, const std::string& change = "modified") {
    return add("Pod/default/" + name, {{"change", change}, {"layer", "workload"}, {"healthy", change != "deleted"}, {"node", on}});
  }
  SpreadStory& with_spreader() {
    record_.header.timers = history::kubernetes();
    return add("Lease/kube-system/pod-spreader", {{"change", "added"}});
  }
  SpreadStory& move(const std::string& name, const std::string& from, const std::string& successor, const std::string& to) {
    return pod(name, from, "deleted").pod(successor, to);
  }
  SpreadStory& later(runtime::Duration time) {
    now_ += time;
    return *this;
  }
  Verdict end() {
    history::Event cleanup;
    cleanup.kind = history::event_kind::phase;
    cleanup.subject = "cleanup";
    cleanup.time = now_ + std::chrono::minutes(1);
    record_.events.push_back(std::move(cleanup));
    return cut_short();
  }
  Verdict cut_short() const { return testing::judged(guarantee::workload_spread, record_).verdict; }

 private:
  SpreadStory& add(std::string subject, Json fields) {
    history::Event event;
    event.kind = history::event_kind::object;
    event.subject = std::move(subject);
    event.time = now_;
    event.fields = std::move(fields);
    record_.events.push_back(std::move(event));
    return *this;
  }
  runtime::Duration now_{};
  history::RunRecord record_;
};

SpreadStory even_workers() {
  SpreadStory story;
  return story.node("a").node("b").pod("web-1-a", "a").pod("web-1-b", "b");
}

TEST(WorkloadSpread, HoldsWhereWorkersDifferByOnePodAtMost) {
  EXPECT_EQ(even_workers().end(), Verdict::pass);
  EXPECT_EQ(even_workers().pod("web-1-c", "a").end(), Verdict::pass);
  EXPECT_EQ(even_workers().pod("web-1-c", "a").pod("api-1-a", "a").end(), Verdict::pass) << "each Deployment by itself";
}

TEST(WorkloadSpread, FailsWhereAWorkerCameBackAndStayedEmpty) {
  EXPECT_EQ(even_workers().pod("web-1-b", "b", "deleted").pod("web-1-c", "a").end(), Verdict::fail);
  EXPECT_EQ(even_workers().pod("web-1-b", "b", "deleted").pod("web-1-c", "a").node("b", {{"unschedulable", true}}).end(),
            Verdict::not_applicable)
      << "nothing may go there";
}

TEST(WorkloadSpread, LeavesTimeToFillAWorkerThatTakesPodsAgain) {
  SpreadStory story = even_workers();
  story.node("c").pod("web-1-c", "a").pod("web-1-d", "b").node("c", {{"unschedulable", true}}).later(std::chrono::minutes(2));
  EXPECT_EQ(SpreadStory(story).node("c").end(), Verdict::fail);
  EXPECT_EQ(story.node("c").later(-std::chrono::seconds(57)).end(), Verdict::pass) << "given back 3 s before the end";
}

TEST(WorkloadSpread, AsksThePodSpreaderToMoveWhatIsDue) {
  const auto drained = [](SpreadStory story) {
    return story.node("b", {{"unschedulable", true}}).move("web-1-b", "b", "web-1-c", "a").node("b");
  };
  const auto evened = [](SpreadStory story, runtime::Duration after) { return story.later(after).move("web-1-c", "a", "web-1-b", "b"); };
  const SpreadStory uneven = drained(even_workers().with_spreader());
  EXPECT_EQ(evened(uneven, 20s).end(), Verdict::pass);
  EXPECT_EQ(evened(uneven, 9min).end(), Verdict::fail);
  EXPECT_EQ(evened(drained(even_workers()), 9min).end(), Verdict::pass) << "somebody else may take his time";
  EXPECT_EQ(evened(SpreadStory(uneven).move("web-1-a", "a", "web-1-d", "a"), 10min).end(), Verdict::pass)
      << "it rests after a move in vain";
  EXPECT_EQ(evened(drained(evened(uneven, 20s).later(1min)), 8min).end(), Verdict::fail) << "but not after one that helped";
}

TEST(WorkloadSpread, IsUnknownWhereTheRecordEndsEarly) { EXPECT_EQ(even_workers().cut_short(), Verdict::unknown); }

}  // namespace
}  // namespace skidpad::suites::node_healing
