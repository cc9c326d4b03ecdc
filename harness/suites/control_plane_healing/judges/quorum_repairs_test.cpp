// A correct repair of a quorum, the smallest wrong ones, and records that end too early.
#include "harness/check/testing/story.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/suites/control_plane_healing/judges.hpp"
#include "harness/suites/control_plane_healing/quorum_events.hpp"

namespace skidpad::suites::control_plane_healing {
namespace {

struct RepairStory {
  EtcdLeaders before{.voters = {{"b", {"a", "b", "c"}}}};
  QuorumRepairBegan began{.machines = {"a"}, .revisions = {{"a", 90}, {"b", 95}}, .snapshot_revision = 50};
  history::EtcdRecovery recovery{.store = "api", .member = "a", .restored_revision = 90, .raised_to = 96};
  RepairedMember member{.compacted = true};
  EtcdLeaders after{.voters = {{"a", {"a"}}}};

  history::RunRecord record() const {
    check::testing::Story story;
    const auto tell = [&story](const auto&... events) { (story.event(events.kind, "a", history::EventFields::write(events)), ...); };
    tell(before, began, recovery, member, after);
    story.wait(std::chrono::minutes(1));
    story.end();
    return story.record;
  }
};

TEST(QuorumRepairs, PassOnlyWithACompleteRecord) {
  for (const GuaranteeType* type : {&guarantee::quorum_repair_safe, &guarantee::quorum_repair_keeps_newest}) {
    history::RunRecord record = RepairStory().record();
    EXPECT_EQ(check::testing::judged(*type, record).verdict, Verdict::pass) << type->name;
    while (record.events.size() > 2) {
      record.events.pop_back();
      EXPECT_EQ(check::testing::judged(*type, record).verdict, Verdict::unknown) << type->name;
    }
  }
}

TEST(QuorumRepairs, FailForEachBrokenRule) {
  const struct {
    const GuaranteeType& type;
    const char* evidence;
    void (*spoil)(RepairStory&);
  } cases[] = {
      {guarantee::quorum_repair_safe, "machines of a quorum existed", [](RepairStory& it) { it.began.machines.emplace_back("c"); }},
      {guarantee::quorum_repair_safe, "different etcd clusters", [](RepairStory& it) { it.after.voters["b"] = {"a", "b", "c"}; }},
      {guarantee::quorum_repair_safe, "kept --force-new-cluster", [](RepairStory& it) { it.member.forced = true; }},
      {guarantee::quorum_repair_safe, "not compacted", [](RepairStory& it) { it.member.compacted = false; }},
      {guarantee::quorum_repair_keeps_newest, "a had 90", [](RepairStory& it) { it.recovery.restored_revision = 89; }},
      {guarantee::quorum_repair_keeps_newest, "a snapshot had 91", [](RepairStory& it) { it.began.snapshot_revision = 91; }},
      {guarantee::quorum_repair_keeps_newest, "b had 95", [](RepairStory& it) { it.recovery.raised_to = 95; }},
  };
  for (const auto& one : cases) {
    RepairStory story;
    one.spoil(story);
    const Guarantee result = check::testing::judged(one.type, story.record());
    EXPECT_EQ(result.verdict, Verdict::fail) << one.evidence;
    EXPECT_NE(result.reason.find(one.evidence), std::string::npos) << result.reason;
  }
}

}  // namespace
}  // namespace skidpad::suites::control_plane_healing
