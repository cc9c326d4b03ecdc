// A budget that is kept, the smallest breach of it, and records that cannot tell.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

/// Three pods, each on a node of its own, of which two must be healthy.
class BudgetStory : public testing::Story {
 public:
  BudgetStory() {
    record.header.timers = history::kubernetes();
    for (const char* pod : {"a", "b", "c"}) came(pod);
  }
  void came(const std::string& pod) { tell(+1, "came", pod); }
  void taken(const std::string& pod) { tell(-1, "taken", pod); }
  void failed(const std::string& pod) { tell(-1, "failed", pod); }
  void fault(const char* kind, const std::string& node, const char* process = "") {
    event(history::event_kind::fault_injected, "f", {{"fault_kind", kind}, {"process", process}, {"targets", Json::array({node})}});
  }

 private:
  void tell(int more, const char* change, const std::string& pod) {
    healthy_ += more;
    event(BudgetSeen::kind, "default/web",
          {{"healthy", healthy_}, {"demanded", 2}, {change, Json::array({{{"pod", pod}, {"node", "node-" + pod}}})}});
  }
  int healthy_ = 0;
};

TEST(DisruptionBudget, IsKeptByWhoeverWaitsForAnotherPod) {
  const struct {
    const char* name;
    Verdict verdict;
    void (*tell)(BudgetStory&);
  } cases[] = {
      {"nobody takes any", Verdict::pass, [](BudgetStory&) {}},
      {"one after the other", Verdict::pass,
       [](BudgetStory& s) {
    s.taken("a");
    s.came("d");
    s.taken("b");
  }},
      {"two at once", Verdict::fail,
       [](BudgetStory& s) {
    s.taken("a");
    s.taken("b");
  }},
      {"one more while one has failed", Verdict::fail,
       [](BudgetStory& s) {
    s.failed("a");
    s.taken("b");
  }},
      {"two that fail by themselves", Verdict::pass,
       [](BudgetStory& s) {
    s.failed("a");
    s.failed("b");
  }},
      {"two whose nodes lost their power", Verdict::pass,
       [](BudgetStory& s) {
    s.fault("power_off", "node-a");
    s.fault("power_off", "node-b");
    s.taken("a");
    s.taken("b");
  }},
      {"another one than the fault took", Verdict::fail,
       [](BudgetStory& s) {
    s.fault("power_off", "node-a");
    s.failed("a");
    s.taken("b");
  }},
      {"one that came after the fault", Verdict::fail,
       [](BudgetStory& s) {
    s.fault("power_off", "node-d");
    s.came("d");
    s.failed("a");
    s.failed("b");
    s.taken("d");
  }},
      {"pods that the fault itself deleted", Verdict::pass,
       [](BudgetStory& s) {
    s.fault("delete_pods", "node-a", "workload");
    s.failed("b");
    s.taken("a");
  }},
      {"a node that its owner only marked", Verdict::fail,
       [](BudgetStory& s) {
    s.fault("mark_node", "node-a");
    s.failed("b");
    s.taken("a");
  }},
  };
  for (const auto& one : cases) {
    BudgetStory story;
    one.tell(story);
    story.end();
    const Guarantee result = testing::judged(guarantee::disruption_budget_kept, story.record);
    EXPECT_EQ(result.verdict, one.verdict) << one.name << ": " << result.reason;
  }
}

TEST(DisruptionBudget, OfACutRecordIsUnknownUnlessItWasBrokenBefore) {
  BudgetStory story;
  story.taken("a");
  EXPECT_EQ(testing::judged(guarantee::disruption_budget_kept, story.record).verdict, Verdict::unknown);
  story.taken("b");
  EXPECT_EQ(testing::judged(guarantee::disruption_budget_kept, story.record).verdict, Verdict::fail);
  EXPECT_EQ(testing::judged(guarantee::disruption_budget_kept, {}).verdict, Verdict::not_applicable);
}

}  // namespace
}  // namespace skidpad::suites::core
