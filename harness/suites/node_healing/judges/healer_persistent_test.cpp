// A healer that goes on, one that forgets a worker, and one that keeps silent.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

class PersistentStory : public testing::Story {
 public:
  PersistentStory() { record.header.timers = history::kubernetes(); }
  void remediation(const char* state) { event("remediation", "worker-1", {{"state", state}}); }
  void machine() { event("kubernetes_event", "Node/worker-1", {{"reason", "MachineCreated"}, {"source", "node-healer"}}); }
  /// One attempt whose machine does not join within ten minutes.
  void try_in_vain() {
    remediation("started");
    machine();
    wait(minutes(10));
    remediation("failed");
  }
  Verdict verdict() {
    end();
    return testing::judged(guarantee::healer_persistent, record).verdict;
  }
};

TEST(HealerPersistent, HoldsIfItTriesAgainUntilAReplacementJoins) {
  PersistentStory story;
  for (const int wait : {10, 20, 40}) {
    story.try_in_vain();
    story.wait(seconds(wait));
  }
  story.remediation("started");
  story.machine();
  story.wait(minutes(1));
  story.remediation("finished");
  story.wait(minutes(60));
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(HealerPersistent, CountsFailuresBesideWishesOfTheOwner) {
  PersistentStory story;
  for (int tries = 0; tries < 4; ++tries) {
    story.remediation("started");
    story.machine();
    story.event("object", "Node/worker-2", {{"wish", "leave_alone"}});
    story.remediation("failed");
  }
  story.try_in_vain();
  story.wait(seconds(160));
  story.remediation("started");
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(HealerPersistent, FailsIfAWorkerIsForgotten) {
  PersistentStory story;
  story.try_in_vain();
  story.wait(minutes(10));
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(HealerPersistent, HoldsIfItSaysThatItHasGivenUp) {
  PersistentStory story;
  story.try_in_vain();
  story.remediation("failed");  // "Given up"
  story.wait(minutes(60));
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(HealerPersistent, FailsIfAMachineIsWaitedForTooLong) {
  PersistentStory story;
  story.remediation("started");
  story.machine();
  story.wait(minutes(15));
  story.remediation("failed");
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(HealerPersistent, AllowsForTroubleOfTheApi) {
  PersistentStory story;
  story.remediation("started");
  story.machine();
  story.event("fault_injected", "partition-1", {{"fault_kind", "partition"}, {"targets", {"control-plane-1"}}});
  story.wait(minutes(15));
  story.event("fault_healed", "partition-1", Json::object());
  story.remediation("failed");
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(HealerPersistent, FailsIfNoEventTellsOfTheMachine) {
  PersistentStory story;
  story.remediation("started");
  story.wait(minutes(3));
  story.remediation("finished");
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(HealerPersistent, HasNothingToSayWhereNobodyWasReplaced) {
  PersistentStory story;
  EXPECT_EQ(story.verdict(), Verdict::not_applicable);
}

TEST(HealerPersistent, DeletesALostWorkerThoughNoNewOneIsToBeHad) {
  for (const bool is_deleted : {true, false}) {
    PersistentStory story;
    story.event("fault_injected", "sold", {{"fault_kind", "machines_sold_out"}, {"targets", {"worker-1"}}});
    story.event("fault_injected", "off", {{"fault_kind", "power_off"}, {"targets", {"worker-1"}}});
    story.event("object", "Node/worker-1", {{"worker", true}, {"healthy", false}});
    story.remediation("started");
    if (is_deleted) story.event("object", "Node/worker-1", {{"worker", true}, {"change", "deleted"}});
    story.wait(minutes(5));
    story.event("fault_healed", "sold", Json::object());
    story.machine();
    EXPECT_EQ(story.verdict(), is_deleted ? Verdict::pass : Verdict::fail);
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
