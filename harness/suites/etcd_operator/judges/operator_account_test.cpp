// What the etcd operator tells by events and metrics: each rule with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

/// A look a second; a look of the operator may take 7 s.
class AccountStory : public testing::Story {
 public:
  AccountStory() { record.header.timers.healer_poll_interval = 1s; }
  /// "a", "b?" (learner), "c~" (fragmented), "d^" (the leader), "e!" (the leader, and fragmented), "f-" (silent); nobody: it does not
  /// serve.
  void members(const std::vector<std::string>& who) {
    Json list = Json::array();
    for (const std::string& one : who) {
      const std::string name = one.substr(0, 1);
      list.push_back({{"id", name},
                      {"name", name},
                      {"voter", !one.ends_with('?')},
                      {"healthy", !one.ends_with('-')},
                      {"fragmented", one.ends_with('~') || one.ends_with('!')},
                      {"leader", one.ends_with('!') || one.ends_with('^')}});
    }
    event("etcd_members", "data", {{"serves", !who.empty()}, {"wanted", 3}, {"members", list}});
  }
  void fault() {
    event(history::event_kind::fault_injected, "power_off-1", {{"fault_kind", "power_off"}, {"targets", Json::array({"worker-b"})}});
  }
  void calls_time_out(Duration length) {
    event(history::event_kind::fault_injected, "unsure",
          {{"fault_kind", "etcd_times_out"}, {"effects", Json::array({"steps_unsure"})}, {"targets", Json::array({"worker-b"})}});
    wait(length);
    event(history::event_kind::fault_healed, "unsure", Json::object());
  }
  void tell(const char* reason, const char* message) {
    event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"reason", reason}, {"message", message}});
  }
  void backup(const char* name) { event("etcd_backups", "data", {{"objects", Json::array({{{"name", name}, {"whole", true}}})}}); }
  void claimed_backup(const char* name) {
    backup(name);
    record.events.back().fields["claimed"] = Json::array({name});
  }
  void clock_jumps(const char* process) {
    event(history::event_kind::fault_injected, "clock", {{"fault_kind", "process_clock_jump"}, {"process", process}});
  }
  void operator_killed() {
    event(history::event_kind::fault_injected, "kill",
          {{"fault_kind", "kill_process"}, {"process", "etcd_operator"}, {"effects", {"process_ended"}}});
  }
  void recovered() {
    event("etcd_recovery", "data", {{"id", "r1"}, {"startedAt", "2026-01-01T00:01:00Z"}, {"finishedAt", "2026-01-01T00:02:05Z"}});
  }
  void handover() { event(history::event_kind::object, "Lease/kube-system/etcd-operator", Json::object()); }
  void scrape(const std::string& metric, double value, const std::map<std::string, std::string>& labels = {}) {
    now_ += 1s;
    for (const auto& [name, shown] : {std::pair(std::string("controller_etcd_operator_is_leader"), 1.0), std::pair(metric, value)}) {
      history::MetricSample sample;
      sample.time = now_;
      sample.target = "a";
      sample.metric = name;
      sample.labels = {{"cluster", "kube-system/data"}};
      if (name == metric) sample.labels.insert(labels.begin(), labels.end());
      sample.value = shown;
      record.metrics.push_back(std::move(sample));
    }
  }
};

struct AccountCase {
  const char* name;
  Verdict verdict;
  void (*tell)(AccountStory& story);
};

void expect_accounts(const GuaranteeType& type, std::initializer_list<AccountCase> cases) {
  for (const AccountCase& each : cases) {
    AccountStory story;
    each.tell(story);
    story.end();
    const Guarantee result = testing::judged(type, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(ChangesTold, WantAnEventForEach) {
  expect_accounts(guarantee::etcd_changes_told, {
                                                    {"not watched", Verdict::not_applicable, [](AccountStory&) {}},
                                                    {"nothing happened", Verdict::pass, [](AccountStory& s) { s.members({"a"}); }},
                                                    {"a member joined and votes", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({"a", "b?"});
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "Member b added");
    s.tell("MemberPromoted", "Member b votes");
    s.wait(1min);
  }},
                                                    {"nobody said that it votes", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({"a", "b?"});
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "Member b added");
    s.wait(1min);
  }},
                                                    {"another was named", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.members({"a"});
    s.tell("MemberRemoved", "Member b1 removed");
    s.wait(1min);
  }},
                                                    {"a removal untold, as another instance came to lead", Verdict::fail,
                                                     [](AccountStory& s) {
    s.handover();
    s.members({"a", "b"});
    s.members({"a"});
    s.handover();
    s.wait(1min);
  }},
                                                    {"a removal untold, as the operator was killed", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "b");
    s.tell("MemberPromoted", "b");
    s.operator_killed();
    s.members({"a"});
    s.wait(1min);
  }},
                                                    {"a removal untold, long after it was killed", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "b");
    s.tell("MemberPromoted", "b");
    s.operator_killed();
    s.wait(1min);
    s.members({"a"});
    s.wait(1min);
  }},
                                                    {"a removal untold, as its call timed out", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "b");
    s.tell("MemberPromoted", "b");
    s.calls_time_out(5s);
    s.members({"a"});
    s.wait(1min);
  }},
                                                    {"a removal untold, long after calls timed out", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "b");
    s.tell("MemberPromoted", "b");
    s.calls_time_out(5s);
    s.wait(1min);
    s.members({"a"});
    s.wait(1min);
  }},
                                                    {"a removal that it heard of only afterwards", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a", "b"});
    s.tell("NewMemberAdded", "b");
    s.tell("MemberPromoted", "b");
    s.members({"a"});
    s.tell("PodDeleted", "Pod of member b deleted (E10: it is no member of the cluster)");
    s.wait(1min);
  }},
                                                    {"a joiner has had its time", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.tell("NewMemberAdded", "Member b added");
    s.wait(50s);
    s.tell("MemberRemoved", "Member b removed (E10: it did not start within 50s)");
  }},
                                                    {"its pod was made again meanwhile", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.tell("NewMemberAdded", "Member b added");
    s.wait(50s);
    s.tell("NewMemberAdded", "Member b added");
    s.tell("MemberRemoved", "Member b removed (E10: it did not start within 50s)");
  }},
                                                    {"a joiner has not", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.tell("NewMemberAdded", "Member b added");
    s.wait(5s);
    s.tell("MemberRemoved", "Member b removed (E10: it did not start within 50s)");
  }},
                                                    {"nor by a wrong clock", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.clock_jumps("etcd_operator");
    s.tell("NewMemberAdded", "Member b added");
    s.wait(5s);
    s.tell("MemberRemoved", "Member b removed (E10: it did not start within 50s)");
  }},
                                                    {"a lost quorum", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({});
    s.tell("QuorumLost", "");
    s.wait(1min);
  }},
                                                    {"a recovery whose beginning is untold", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({});
    s.tell("QuorumLost", "");
    s.operator_killed();
    s.wait(2min);
    s.members({"a"});
    s.recovered();
    s.tell("RecoveryFinished", "r1");
    s.wait(1min);
  }},
                                                    {"whoever began it was killed", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({});
    s.tell("QuorumLost", "");
    s.wait(1min);
    s.operator_killed();
    s.wait(1min);
    s.members({"a"});
    s.recovered();
    s.tell("RecoveryFinished", "r1");
    s.wait(1min);
  }},
                                                    {"a lost quorum, and nobody said so", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a"});
    s.members({});
    s.wait(1min);
  }},
                                                });
}

TEST(OperatorMetrics, ShowWhatWasSeen) {
  expect_accounts(guarantee::etcd_metrics_exact, {
                                                     {"not scraped", Verdict::not_applicable, [](AccountStory& s) { s.members({"a"}); }},
                                                     {"right", Verdict::pass,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_members_ready", 1);
    s.wait(1min);
    s.scrape("etcd_operator_members_ready", 1);
  }},
                                                     {"wrong for a moment", Verdict::pass,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_members_ready", 1);
    s.wait(1min);
    s.members({"a", "b"});
    s.scrape("etcd_operator_members_ready", 1);
  }},
                                                     {"wrong", Verdict::fail,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_members_ready", 3);
    s.wait(1min);
    s.scrape("etcd_operator_members_ready", 3);
  }},
                                                     {"an election between two of our looks", Verdict::pass,
                                                      [](AccountStory& s) {
    s.members({"a", "b", "c"});
    s.handover();
    s.handover();
    s.scrape("etcd_operator_members_ready", 3);
    s.wait(1min);
    s.members({"a", "b", "c-"});
    s.scrape("etcd_operator_members_ready", 0);
  }},
                                                     {"too few while nothing changes", Verdict::fail,
                                                      [](AccountStory& s) {
    s.members({"a", "b", "c"});
    s.scrape("etcd_operator_members_ready", 3);
    s.wait(1min);
    s.scrape("etcd_operator_members_ready", 0);
  }},
                                                     {"a lost quorum not shown", Verdict::fail,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_quorum_lost", 0);
    s.members({});
    s.wait(1min);
    s.scrape("etcd_operator_quorum_lost", 0);
  }},
                                                     {"a lost quorum not shown just before the next fault", Verdict::fail,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_quorum_lost", 0);
    s.members({});
    s.wait(1min);
    s.scrape("etcd_operator_quorum_lost", 0);
    s.fault();
  }},
                                                     {"age of the newest backup", Verdict::pass,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 62);
  }},
                                                     {"age of the backup before the newest", Verdict::fail,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.claimed_backup("2");
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 123);
  }},
                                                     {"the newest was cut short by a fault", Verdict::pass,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.fault();
    s.backup("2");
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 124);
  }},
                                                     {"a name that comes again", Verdict::pass,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.claimed_backup("2");
    s.wait(1min);
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
  }},
                                                     {"counted long before the store showed it", Verdict::pass,
                                                      [](AccountStory& s) {
    s.scrape("etcd_operator_backup_age_seconds", 0);
    s.event("etcd_backups", "data", {{"claimed", {"1"}}});
    s.wait(1min);
    s.claimed_backup("1");
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 121);
  }},
                                                     {"age that stands still", Verdict::fail,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(5s);
  }},
                                                     {"age of a backup taken as the run ends", Verdict::pass,
                                                      [](AccountStory& s) {
    s.claimed_backup("1");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", 0);
  }},
                                                     {"age by a clock that was wrong", Verdict::pass,
                                                      [](AccountStory& s) {
    s.clock_jumps("etcd_operator");
    s.claimed_backup("1");
    s.heal("clock");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", -500);
  }},
                                                     {"another's clock is no excuse", Verdict::fail,
                                                      [](AccountStory& s) {
    s.clock_jumps("node_healer");
    s.claimed_backup("1");
    s.heal("clock");
    s.scrape("etcd_operator_backup_age_seconds", 1);
    s.wait(1min);
    s.scrape("etcd_operator_backup_age_seconds", -500);
  }},
                                                     {"a step that is not counted", Verdict::fail,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.members({"a", "b?"});
    s.wait(1min);
    s.scrape("etcd_operator_members_ready", 1);
  }},
                                                     {"a step that is counted", Verdict::pass,
                                                      [](AccountStory& s) {
    s.members({"a"});
    s.scrape("etcd_operator_members_ready", 1);
    s.members({"a", "b?"});
    s.wait(1min);
    s.scrape("controller_etcd_operator_actions_total", 1, {{"action", "add_member"}});
    s.scrape("etcd_operator_members_ready", 1);
  }},
                                                 });
}

TEST(Defragmented, FailuresCountFromTheLastSuccess) {
  for (const bool counts_anew : {true, false}) {
    AccountStory story;
    story.members({"a!", "b~"});
    story.event("etcd_status", "data", {{"defragment_failures", 1}});
    story.event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"reason", "Defragmented"}});
    if (counts_anew) story.event("etcd_status", "data", Json::object());
    story.event("etcd_status", "data", {{"defragment_failures", counts_anew ? 1 : 2}});
    EXPECT_EQ(testing::judged(guarantee::etcd_defragmented, story.record).verdict, counts_anew ? Verdict::not_applicable : Verdict::fail);
  }
}

TEST(Defragmented, OneAfterTheOtherTheLeaderLast) {
  expect_accounts(guarantee::etcd_defragmented, {
                                                    {"never needed", Verdict::not_applicable, [](AccountStory& s) { s.members({"a"}); }},
                                                    {"well", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a!", "b~"});
    s.members({"a!", "b"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"at once", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a~", "b~"});
    s.members({"a", "b"});
  }},
                                                    {"at once beside a silent one", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a~", "b~", "c-"});
    s.members({"a", "b~", "c-"});
    s.members({"a", "b", "c-"});
  }},
                                                    {"seen late beside a silent one", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a~", "b~", "c-"});
    s.wait(3s);
    s.members({"a", "b~", "c-"});
    s.members({"a", "b", "c-"});
  }},
                                                    {"seen late beside a node without power", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a~", "b~"});
    s.wait(3s);
    s.fault();
    s.members({"a", "b~"});
    s.members({"a", "b"});
  }},
                                                    {"the leader first", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a!", "b~"});
    s.members({"a", "b~"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"who led until a member came back", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a!", "b~"});
    s.fault();
    s.members({"a", "b~"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"who still leads after that", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a!", "b~"});
    s.fault();
    s.members({"a^", "b~"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"who was elected just now", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a~", "b!"});
    s.fault();
    s.members({"a!", "b~"});
    s.members({"a^", "b~"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"who was elected a while ago", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a~", "b!"});
    s.fault();
    s.members({"a!", "b~"});
    s.wait(3s);
    s.members({"a^", "b~"});
    s.wait(4s);
    s.members({"a", "b"});
  }},
                                                    {"the leader last of those who stay", Verdict::pass,
                                                     [](AccountStory& s) {
    s.members({"a!", "b~"});
    s.members({"a!", "c"});
    s.wait(4s);
    s.members({"a^", "c"});
  }},
                                                    {"never", Verdict::fail,
                                                     [](AccountStory& s) {
    s.members({"a~", "b", "c"});
    s.wait(1min);
  }},
                                                    {"a sole member is left alone", Verdict::not_applicable,
                                                     [](AccountStory& s) {
    s.members({"a~"});
    s.wait(1min);
  }},
                                                });
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
