// What the etcd operator says and leaves alone: each rule with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// Its timers let an operator be wrong for 7 s.
class OperatorStory : public testing::Story {
 public:
  OperatorStory() { record.header.timers.healer_poll_interval = 1s; }
  void says(bool available, int ready, bool paused = false) { event("etcd_status", {{"available", available}, {"ready", ready}, {"voters", 3}, {"paused", paused}}); }
  void is_paused_at_generation(int generation) { event("etcd_status", {{"paused", true}, {"generation", generation}}); }
  /// Each letter is a member that answers.
  void seen(const std::string& members) {
    Json list = Json::array();
    for (const char member : members) list.push_back({{"id", std::string(1, member)}, {"node", std::string("worker-") + member}, {"voter", true}, {"healthy", true}});
    event("etcd_members", {{"serves", !members.empty()}, {"members", list}});
  }
  /// Each letter is a member's running pod, on a node of its own; a capital one is being stopped.
  void pods(const std::string& members) {
    Json list = Json::array();
    for (const char letter : members) {
      const char member = static_cast<char>(std::tolower(letter));
      list.push_back({{"name", std::string(1, member)}, {"uid", std::string(1, member)}, {"node", std::string("worker-") + member}, {"phase", "Running"}, {"deleting", letter != member}});
    }
    event("etcd_pods", {{"pods", list}});
  }
  void pod_deleted_by_fault(char member) { event(history::event_kind::fault_injected, {{"fault_kind", "delete_pods"}, {"process", "etcd"}, {"targets", {std::string("worker-") + member}}}); }
  void node_lost(char member) {
    event(history::event_kind::object, {{"healthy", false}});
    record.events.back().subject = std::string("Node/worker-") + member;
  }
  void recovers() { event("etcd_status", {{"available", false}, {"phase", "Recovering"}}); }
  void restores() { event(history::event_kind::kubernetes_event, {{"reason", "RecoveryStep"}, {"message", "Recovery r1: Restore"}}); }
  void fault() { event(history::event_kind::fault_injected, {{"fault_kind", "kill_process"}, {"process", "etcd"}, {"targets", {"worker-c"}}}); }
  void slow_disk() { event(history::event_kind::fault_injected, {{"fault_kind", "slow_disk"}, {"effects", {"member_slowed"}}, {"targets", {"worker-c"}}}); }
  void owner_changes_it() { event(history::event_kind::fault_injected, {{"fault_kind", "change_etcd"}, {"effects", {"etcd_changed"}}, {"targets", {"worker-1"}}}); }
  void healed() { event(history::event_kind::fault_healed, Json::object()); }
  /// Who answers is seen right after it is frozen.
  void frozen_for(runtime::Duration time, const std::string& answering) {
    event(history::event_kind::fault_injected, {{"fault_kind", "stop_process"}, {"process", "etcd_operator"}, {"targets", {"control-plane-1"}}});
    seen(answering);
    wait(time);
    event(history::event_kind::fault_healed, Json::object());
  }

  using Story::event;

 private:
  void event(std::string_view kind, Json fields) { event(kind, "data", std::move(fields)); }
};

struct OperatorCase {
  const char* name;
  Verdict verdict;
  void (*tell)(OperatorStory& story);
};

void expect_each(const GuaranteeType& type, std::initializer_list<OperatorCase> cases) {
  for (const OperatorCase& each : cases) {
    OperatorStory story;
    each.tell(story);
    story.end();
    const Guarantee result = testing::judged(type, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(StatusTruthful, IsHeldAgainstAnOperatorOnlyWhereItClaimsTooMuchForLong) {
  expect_each(guarantee::etcd_status_truthful, {
      {"not watched", Verdict::not_applicable, [](OperatorStory& s) { s.seen("abc"); }},
      {"as it is", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.seen("abc"); s.wait(60s); }},
      {"a loss told late, but in time", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.seen("ab"); s.wait(4s); s.says(true, 2); s.wait(60s); }},
      {"a loss never told", Verdict::fail, [](OperatorStory& s) { s.says(true, 3); s.seen("ab"); s.wait(60s); }},
      {"a loss told much too late", Verdict::fail, [](OperatorStory& s) { s.says(true, 3); s.seen("ab"); s.wait(20s); s.says(true, 2); }},
      {"a loss while the operator is frozen", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.frozen_for(60s, "ab"); s.says(true, 2); }},
      {"a loss never told by an operator that was frozen", Verdict::fail, [](OperatorStory& s) { s.says(true, 3); s.frozen_for(60s, "ab"); s.wait(20s); s.says(true, 2); }},
      {"a slow member that answers the operator in time", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.seen("abc"); s.slow_disk(); s.seen("ab"); s.wait(60s); s.healed(); s.seen("abc"); }},
      {"a look that the owner's change overtakes", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.seen("ab"); s.wait(4s); s.owner_changes_it(); s.wait(4s); s.says(true, 2); }},
      {"a loss never told after such a change", Verdict::fail, [](OperatorStory& s) { s.says(true, 3); s.seen("ab"); s.wait(4s); s.owner_changes_it(); s.wait(20s); s.says(true, 2); }},
      {"more ready than there are voters", Verdict::fail, [](OperatorStory& s) { s.says(true, 4); s.seen("abc"); s.says(true, 3); }},
      {"a lost quorum, and said to serve", Verdict::fail, [](OperatorStory& s) { s.says(true, 0); s.seen(""); s.wait(60s); }},
      {"a lost quorum, and said so", Verdict::pass, [](OperatorStory& s) { s.says(true, 3); s.seen(""); s.says(false, 0); s.wait(60s); }},
      {"data that differs, and nobody says so", Verdict::fail, [](OperatorStory& s) { s.says(true, 3); s.seen("abc"); s.record.events.back().fields["alarm"] = true; s.wait(60s); }},
      {"it sees less than we do", Verdict::pass, [](OperatorStory& s) { s.says(false, 0); s.seen("abc"); s.wait(60s); }},
  });
}

TEST(StatusExact, IsWantedInCalmTimesOnly) {
  const Json true_account = {{"available", true}, {"ready", 3}, {"ready_members", {"a", "b", "c"}}, {"voters", 3}, {"version", "3.4.23"}};
  const auto verdict = [&](const char* key, Json value, bool disturbed = false) {
    OperatorStory story;
    story.seen("abc");
    for (Json& member : story.record.events.back().fields["members"]) {
      member["name"] = member["id"];
      member["version"] = "3.4.23";
    }
    story.record.events.back().fields["wanted"] = 3;
    story.says(true, 3);
    Json& account = story.record.events.back().fields;
    account = true_account;
    account[key] = std::move(value);
    for (int i = 0; disturbed && i < 12; ++i) {
      story.wait(4s);
      story.fault();
    }
    if (!disturbed) story.wait(60s);
    story.end();
    return testing::judged(guarantee::etcd_status_exact, story.record).verdict;
  };
  EXPECT_EQ(verdict("ready", 3), Verdict::pass);
  EXPECT_EQ(verdict("ready", 2), Verdict::fail);
  EXPECT_EQ(verdict("ready", 2, true), Verdict::unknown) << "the run ends amid the faults";
  EXPECT_EQ(verdict("ready_members", {"a", "b", "d"}), Verdict::fail);
  EXPECT_EQ(verdict("voters", 5), Verdict::fail);
  EXPECT_EQ(verdict("version", "3.4.24"), Verdict::fail);
  EXPECT_EQ(verdict("available", false), Verdict::fail);
  EXPECT_EQ(verdict("paused", true), Verdict::fail);
  EXPECT_EQ(verdict("degraded", true), Verdict::fail);
  EXPECT_EQ(verdict("progressing", true), Verdict::fail);
  EXPECT_EQ(testing::judged(guarantee::etcd_status_exact, {}).verdict, Verdict::not_applicable);
}

TEST(StatusTruthful, WantsItSaidWhereNothingIsLeft) {
  const auto verdict = [](const char* phase) {
    OperatorStory story;
    story.seen("c");
    story.fault();
    story.record.events.back().fields["fault_kind"] = "reinstall_machine";
    story.seen("");
    story.says(false, 0);
    story.record.events.back().fields["phase"] = phase;
    story.record.events.back().fields["grace"] = "30s";
    story.wait(60s);
    story.end();
    return testing::judged(guarantee::etcd_status_truthful, story.record).verdict;
  };
  EXPECT_EQ(verdict("Failed"), Verdict::pass);
  EXPECT_EQ(verdict("QuorumLost"), Verdict::fail);
}

TEST(RecoveryGrace, IsTheOwners) {
  const auto recovery_after = [](runtime::Duration wait, bool allowed, runtime::Duration blind_before = 0s) {
    OperatorStory story;
    story.says(true, 3);
    if (blind_before > 0s) story.event(history::event_kind::fault_injected, "blind", {{"fault_kind", "mishap_failing"}, {"effects", {"steps_unsure"}}});
    story.wait(blind_before);
    story.seen("");
    story.wait(wait);
    if (blind_before > 0s) story.event(history::event_kind::fault_healed, "blind", Json::object());
    story.says(false, 0);
    story.record.events.back().fields["phase"] = "Recovering";
    story.record.events.back().fields["grace"] = "30s";
    story.record.events.back().fields["may_recover"] = allowed;
    return testing::judged(guarantee::recovery_grace_kept, story.record).verdict;
  };
  EXPECT_EQ(recovery_after(31s, true), Verdict::pass);
  EXPECT_EQ(recovery_after(10s, true), Verdict::fail);
  EXPECT_EQ(recovery_after(10s, true, 25s), Verdict::fail) << "only its own calls had failed since";
  EXPECT_EQ(recovery_after(31s, false), Verdict::fail);
  EXPECT_EQ(testing::judged(guarantee::recovery_grace_kept, {}).verdict, Verdict::not_applicable);
}

TEST(LeftAloneWithoutQuorum, LetsNoMemberThatRunsBeStopped) {
  expect_each(guarantee::left_alone_without_quorum, {
      {"always a quorum", Verdict::not_applicable, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.pods("abd"); }},
      {"left alone", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.seen("abc"); s.pods("abd"); }},
      {"stopped", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.pods("ab"); }},
      {"replaced", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.pods("abd"); }},
      {"a step that was under way", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.pods("ab"); s.wait(9s); }},
      {"its node is down", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.node_lost('c'); s.pods("ab"); }},
      {"a recovery", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.recovers(); s.pods("a"); }},
      {"deleted by a fault", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.pod_deleted_by_fault('c'); s.pods("ab"); }},
      {"a fault deleted another", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.pods("abc"); s.seen(""); s.wait(9s); s.pod_deleted_by_fault('a'); s.pods("ab"); }},
  });
}

TEST(OldClusterEnded, BeforeANewOneIsBegun) {
  expect_each(guarantee::old_cluster_ended, {
      {"never begun again", Verdict::not_applicable, [](OperatorStory& s) { s.pods("abc"); s.pods("abCd"); }},
      {"ended before", Verdict::pass, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.pods("ABC"); s.pods("C"); s.pods("d"); s.pods("D"); s.pods("e"); }},
      {"one had not ended", Verdict::fail, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.pods("ABC"); s.pods("Cd"); }},
      {"none was told to end", Verdict::fail, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.pods("abc"); s.restores(); s.pods("abcd"); }},
      {"none was told to end, at the first look", Verdict::fail, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.restores(); s.pods("abcd"); }},
      {"a step before it, which we hear of at the second look", Verdict::pass, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.pods("abc"); s.pods("abcd"); }},
      {"a step before it, which we hear of later", Verdict::pass, [](OperatorStory& s) { s.pods("abc"); s.recovers(); s.pods("abCd"); s.pods("ABCD"); }},
  });
}

TEST(LeftAloneWhilePaused, AllowsNoChangeOfTheMembers) {
  expect_each(guarantee::left_alone_while_paused, {
      {"never paused", Verdict::not_applicable, [](OperatorStory& s) { s.says(true, 3); s.seen("abc"); s.seen("abd"); }},
      {"paused and left alone", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.says(true, 3, true); s.wait(9s); s.seen("abc"); s.says(true, 3, false); s.seen("abd"); }},
      {"paused and changed", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.says(true, 3, true); s.wait(9s); s.seen("abd"); }},
      {"paused, and one is made while nobody serves", Verdict::fail, [](OperatorStory& s) { s.pods("abc"); s.seen("abc"); s.says(true, 3, true); s.seen(""); s.wait(9s); s.pods("d"); }},
      {"paused, and one fails by itself", Verdict::pass, [](OperatorStory& s) { s.pods("abc"); s.seen("abc"); s.says(true, 3, true); s.wait(9s); s.pods("ab"); }},
      {"let go and paused again between two looks", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.is_paused_at_generation(2); s.wait(9s); s.is_paused_at_generation(4); s.seen("abd"); }},
      {"paused, and another size is wanted", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.is_paused_at_generation(2); s.wait(9s); s.is_paused_at_generation(3); s.seen("abcd"); }},
      {"let go, and we hear of that last", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.says(true, 3, true); s.wait(9s); s.seen("abd"); s.says(true, 3, false); }},
      {"changed before, and nobody has served since", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.seen(""); s.says(true, 3, true); s.wait(9s); s.seen("d"); }},
      {"paused, and changed while nobody serves", Verdict::fail, [](OperatorStory& s) { s.seen("abc"); s.says(true, 3, true); s.wait(9s); s.seen(""); s.seen("d"); }},
      {"a step that was under way", Verdict::pass, [](OperatorStory& s) { s.seen("abc"); s.says(true, 3, true); s.seen("abd"); s.wait(9s); s.seen("abd"); }},
  });
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
