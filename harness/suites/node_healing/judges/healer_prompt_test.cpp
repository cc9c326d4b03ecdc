// A healer that begins in time, one that may wait, and one that lets a worker wait for nothing.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

using std::chrono::minutes;
using std::chrono::seconds;

class PromptStory : public testing::Story {
 public:
  PromptStory() {
    record.header.timers = history::kubernetes();
    node("worker-1", true);
    node("worker-2", true);
    wait(minutes(1));
  }
  void node(const std::string& name, bool ready) {
    event("object", "Node/" + name, {{"change", "modified"}, {"layer", "nodes"}, {"healthy", ready}, {"worker", true}});
  }
  void remediation(const std::string& name, const char* state) { event("remediation", name, {{"state", state}}); }
  void patience() { wait(record.header.timers.healer_unhealthy_after); }
  Verdict verdict() const { return testing::judged(guarantee::healer_prompt, record).verdict; }
};

TEST(HealerPrompt, HoldsIfItBeginsInTime) {
  PromptStory story;
  story.node("worker-1", false);
  EXPECT_EQ(story.verdict(), Verdict::not_applicable);
  story.patience();
  story.wait(seconds(20));
  story.remediation("worker-1", "started");
  story.wait(minutes(20));
  story.end();
  EXPECT_EQ(story.verdict(), Verdict::pass);
}

TEST(HealerPrompt, FailsIfAWorkerIsLeftForNoReason) {
  PromptStory story;
  story.node("worker-1", false);
  story.patience();
  story.wait(minutes(5));
  story.remediation("worker-1", "started");
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(HealerPrompt, FailsIfAWorkerWaitsForAnotherThatIsTriedAgainLater) {
  PromptStory story;
  story.record.header.expectations.unhealthy_nodes_max = 2;
  story.node("worker-1", false);
  story.patience();
  story.remediation("worker-1", "started");
  story.node("worker-2", false);
  story.patience();
  story.remediation("worker-1", "failed");
  story.wait(minutes(4));
  story.remediation("worker-1", "started");
  EXPECT_EQ(story.verdict(), Verdict::fail);
}

TEST(HealerPrompt, CountsAWorkerThatItsOwnerWantsReplacedAgainstTheFuse) {
  for (const int fuse : {1, 2}) {
    PromptStory story;
    story.record.header.expectations.unhealthy_nodes_max = fuse;
    story.event("object", "Node/worker-2", {{"change", "modified"}, {"healthy", true}, {"worker", true}, {"wish", "replace"}});
    story.node("worker-1", false);
    story.patience();
    story.wait(minutes(5));
    story.node("worker-1", true);
    story.remediation("worker-2", "started");
    EXPECT_EQ(story.verdict(), fuse == 1 ? Verdict::not_applicable : Verdict::fail);
  }
}

TEST(HealerPrompt, AllowsForATroubleAndAsLongAgain) {
  for (const int minutes_after : {6, 12}) {
    PromptStory story;
    story.node("worker-1", false);
    story.event("fault_injected", "silence-1", {{"fault_kind", "machines_unlisted"}, {"targets", {"worker-1"}}});
    story.patience();
    story.event("fault_healed", "silence-1", Json::object());
    story.wait(minutes(minutes_after));
    story.remediation("worker-1", "started");
    story.end();
    EXPECT_EQ(story.verdict(), minutes_after == 6 ? Verdict::pass : Verdict::fail);
  }
}

TEST(HealerPrompt, AllowsNoRestAfterATroubleOfWorkersAlone) {
  for (const seconds later : {seconds(60), seconds(240)}) {
    PromptStory story;
    story.event("fault_injected", "zone", {{"fault_kind", "power_off"}, {"targets", {"worker-1", "worker-2"}}});
    story.node("worker-1", false);
    story.patience();
    story.event("fault_healed", "zone", Json::object());
    story.wait(later);
    story.remediation("worker-1", "started");
    EXPECT_EQ(story.verdict(), later == seconds(60) ? Verdict::pass : Verdict::fail);
  }
}

TEST(HealerPrompt, ExpectsNothingWhereAReplacementFailedOrOthersAreAwayToo) {
  for (const bool others : {false, true}) {
    PromptStory story;
    story.node("worker-1", false);
    if (others) story.node("worker-2", false);
    story.patience();
    story.remediation("worker-1", "started");
    story.remediation("worker-1", "failed");
    story.wait(minutes(30));
    story.end();
    EXPECT_NE(story.verdict(), Verdict::fail);
  }
}

TEST(HealerPrompt, ExpectsThatAZoneWithoutPowerHoldsUpNoOther) {
  for (const std::string zone : {"a", "b"}) {
    PromptStory story;
    story.record.header.expectations.unhealthy_nodes_max = 3;
    const auto in_zone = [&story](const std::string& name, const std::string& its_zone, bool ready) {
      story.event("object", "Node/" + name, {{"healthy", ready}, {"worker", true}, {"zone", its_zone}});
    };
    in_zone("worker-4", "b", true);
    story.event("fault_injected", "zone", {{"fault_kind", "power_off"}, {"targets", {"worker-1", "worker-2"}}});
    in_zone("worker-1", "a", false);
    in_zone("worker-2", "a", false);
    in_zone("worker-3", zone, false);
    story.wait(minutes(20));
    story.event("fault_healed", "zone", Json::object());
    story.remediation("worker-3", "started");
    EXPECT_EQ(story.verdict() == Verdict::fail, zone == "b");
  }
}

TEST(HealerPrompt, ExpectsThatAFormerTroubleIsForgotten) {
  for (const int minutes_waited : {1, 8}) {
    PromptStory story;
    story.event("fault_injected", "silence-1", {{"fault_kind", "machines_unlisted"}, {"targets", {"worker-1"}}});
    story.wait(minutes(30));
    story.event("fault_healed", "silence-1", Json::object());
    story.wait(minutes(1));
    story.node("worker-1", false);
    story.patience();
    story.wait(minutes(minutes_waited));
    story.remediation("worker-1", "started");
    EXPECT_EQ(story.verdict(), minutes_waited == 1 ? Verdict::pass : Verdict::fail);
  }
}

TEST(HealerPrompt, OwesNothingForAWorkerThatItsOwnerRetired) {
  for (const bool is_retired : {false, true}) {
    PromptStory story;
    story.event("object", "Node/worker-1",
                {{"change", "deleted"}, {"healthy", false}, {"worker", true}, {"wish", is_retired ? "leave_alone" : ""}});
    story.wait(minutes(20));
    story.remediation("worker-2", "started");
    EXPECT_EQ(story.verdict() == Verdict::fail, !is_retired);
  }
}

TEST(HealerPrompt, IsNotExcusedByAFaultWithoutEffects) {
  for (const auto& [effects, verdict] :
       {std::pair(Json::array({"process_frozen"}), Verdict::pass), std::pair(Json::array(), Verdict::fail)}) {
    PromptStory story;
    story.node("worker-1", false);
    story.event("fault_injected", "it",
                {{"fault_kind", "own_kind"}, {"process", "node_healer"}, {"effects", effects}, {"targets", {"control-plane-1"}}});
    story.wait(minutes(20));
    story.heal("it");
    story.remediation("worker-1", "started");
    story.end();
    EXPECT_EQ(story.verdict(), verdict) << effects;
  }
}

}  // namespace
}  // namespace skidpad::suites::node_healing
