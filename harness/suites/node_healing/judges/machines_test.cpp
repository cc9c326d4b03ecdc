#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/node_healing/judges.hpp"

namespace skidpad::suites::node_healing {
namespace {

Guarantee judge_machines(Json fields) {
  history::RunRecord record;
  history::Event event;
  event.kind = Machines::kind;
  event.subject = "after";
  event.fields = std::move(fields);
  record.events.push_back(std::move(event));
  return testing::judged(guarantee::machines_match_nodes, record);
}

TEST(MachinesMatchNodes, JudgesWhatIsLeftOver) {
  struct Case {
    Json machines, nodes;
    int wanted;
    Verdict verdict;
  };
  for (const Case& it : {Case{{"w1", "w2"}, {"w2", "w1"}, 2, Verdict::pass}, Case{{"w1", "lost"}, {"w1"}, 2, Verdict::fail},
                         Case{{"w1"}, {"w1", "lost"}, 1, Verdict::fail}, Case{{"w1", "twice"}, {"w1", "twice"}, 1, Verdict::fail},
                         Case{{"w1"}, {"w1"}, 2, Verdict::fail}}) {
    EXPECT_EQ(judge_machines({{"machines", it.machines}, {"nodes", it.nodes}, {"wanted", it.wanted}}).verdict, it.verdict)
        << it.machines << it.nodes;
  }
  EXPECT_EQ(judge_machines({{"machines", {"w1"}}, {"nodes", {"w1"}}, {"unlabelled", {"w1"}}, {"wanted", 1}}).verdict, Verdict::fail);
  EXPECT_EQ(judge_machines({{"machines", {"w1", "lost"}}, {"nodes", {"w1"}}, {"wanted", 2}}).reason, "at 0 s: machine lost has no Node");
}

TEST(MachinesMatchNodes, MissesNoWorkerThatItsOwnerRetired) {
  for (const auto& [wish, verdict] : {std::pair("leave_alone", Verdict::pass), std::pair("", Verdict::fail)}) {
    testing::Story story;
    story.event(history::event_kind::object, "Node/w0", {{"change", "deleted"}, {"wish", wish}});
    story.event(Machines::kind, "after", {{"machines", {"w1"}}, {"nodes", {"w1"}}, {"wanted", 2}});
    EXPECT_EQ(testing::judged(guarantee::machines_match_nodes, story.record).verdict, verdict);
  }
}

TEST(MachinesMatchNodes, WantsNoLabelsThatNobodyCouldGive) {
  const auto after = [](Json fault, std::chrono::seconds later) {
    testing::Story story;
    story.event(history::event_kind::remediation, "w0", {{"state", "started"}});
    story.event(history::event_kind::fault_injected, "fault", std::move(fault));
    story.wait(later);
    story.event(Machines::kind, "after", {{"machines", {"w1"}}, {"nodes", {"w1"}}, {"unlabelled", {"w1"}}, {"wanted", 1}});
    return testing::judged(guarantee::machines_match_nodes, story.record).verdict;
  };
  const Json killed = {{"fault_kind", "kill_process"}, {"process", "node_healer"}, {"layer", "controllers"}};
  EXPECT_EQ(after(killed, std::chrono::seconds(1)), Verdict::fail);
  EXPECT_EQ(after(killed, std::chrono::minutes(10)), Verdict::fail);
  EXPECT_EQ(after({{"fault_kind", "delete_node"}, {"targets", {"w1"}}}, std::chrono::minutes(10)), Verdict::pass);
  EXPECT_EQ(after({{"fault_kind", "delete_node"}, {"targets", {"w0"}}}, std::chrono::minutes(10)), Verdict::fail);
}

TEST(MachinesMatchNodes, IsUnknownWhereNobodyCouldLook) {
  EXPECT_EQ(judge_machines({{"error", "the provider is away"}}).verdict, Verdict::unknown);
  EXPECT_EQ(testing::judged(guarantee::machines_match_nodes, {}).verdict, Verdict::not_applicable);
}

TEST(MachinesMatchNodes, WantsTheLabelsOfADeletedNodeFromAHealerThatSawIt) {
  for (const bool was_killed : {true, false}) {
    testing::Story story;
    story.event(history::event_kind::object, "Node/worker-1", {{"worker", true}});
    story.event(history::event_kind::fault_injected, "deletion", {{"fault_kind", "delete_node"}, {"targets", {"worker-1"}}});
    if (was_killed) story.event(history::event_kind::fault_injected, "kill", {{"fault_kind", "kill_process"}, {"process", "node_healer"}});
    story.event(Machines::kind, "after",
                {{"machines", {"worker-1-r1"}}, {"nodes", {"worker-1-r1"}}, {"in_no_pool", {"worker-1-r1"}}, {"wanted", 1}});
    EXPECT_EQ(testing::judged(guarantee::machines_match_nodes, story.record).verdict, was_killed ? Verdict::pass : Verdict::fail);
  }
}

TEST(MachinesMatchNodes, WantsTheLabelsOfADeletedReplacementThatHadThem) {
  for (const bool was_finished : {true, false}) {
    testing::Story story;
    story.event(history::event_kind::object, "Node/worker-1-r1", {{"worker", true}});
    story.event(history::event_kind::remediation, "worker-1", {{"state", "started"}});
    if (was_finished) story.event(history::event_kind::remediation, "worker-1", {{"state", "finished"}});
    story.wait(std::chrono::seconds(1));
    story.event(history::event_kind::fault_injected, "deletion", {{"fault_kind", "delete_node"}, {"targets", {"worker-1-r1"}}});
    story.event(Machines::kind, "after",
                {{"machines", {"worker-1-r2"}}, {"nodes", {"worker-1-r2"}}, {"in_no_pool", {"worker-1-r2"}}, {"wanted", 1}});
    EXPECT_EQ(testing::judged(guarantee::machines_match_nodes, story.record).verdict, was_finished ? Verdict::fail : Verdict::pass);
  }
}

TEST(MachinesMatchNodes, WantsThePoolThatTheOwnerAskedForLast) {
  const auto verdict = [](const char* node, const char* asked, const char* found, const Json& later_fault = {}) {
    testing::Story story;
    story.event(history::event_kind::object, "Node/worker-1", {{"worker", true}});
    story.event(history::event_kind::fault_injected, "change",
                {{"fault_kind", "change_pool"}, {"effects", {"pool_changed"}}, {"targets", {"worker-1"}}});
    story.event(history::event_kind::fault_witness, "change", {{"witness", "etcd"}, {"confirmed", true}});
    if (!later_fault.is_null()) story.event(history::event_kind::fault_injected, "later", later_fault);
    story.event(Machines::kind, "after",
                {{"machines", {node}}, {"nodes", {node}}, {"pools_asked", {{"change", asked}}}, {"pools", {{node, found}}}, {"wanted", 1}});
    return testing::judged(guarantee::machines_match_nodes, story.record).verdict;
  };
  const Json kill = {{"fault_kind", "kill_process"}, {"process", "node_healer"}},
             deletion = {{"fault_kind", "delete_node"}, {"targets", {"worker-1"}}};
  for (const char* node : {"worker-1", "worker-1-r1"}) {
    EXPECT_EQ(verdict(node, "second", "second"), Verdict::pass);
    EXPECT_EQ(verdict(node, "second", "first"), Verdict::fail);
    EXPECT_EQ(verdict(node, "none", "first"), Verdict::fail);
    EXPECT_EQ(verdict(node, "none", "first", kill), Verdict::pass);
  }
  EXPECT_EQ(verdict("worker-1", "second", "none", deletion), Verdict::pass);
  EXPECT_EQ(verdict("worker-1-r1", "second", "none", deletion), Verdict::fail) << "the healer had seen its labels";
  EXPECT_EQ(verdict("worker-1", "second", "first", kill), Verdict::fail);
  EXPECT_EQ(verdict("worker-2", "second", "first"), Verdict::pass);
}

}  // namespace
}  // namespace skidpad::suites::node_healing
