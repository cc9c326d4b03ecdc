// An operator's steps towards etcd: each rule with a good history and the smallest bad one, as the bugs that are planted leave them.
#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/suites/etcd_operator/judges.hpp"

namespace skidpad::suites::etcd_operator {
namespace {

using history::Event;

class MembershipStory : public testing::Story {
 public:
  MembershipStory() { record.header.timers.healer_poll_interval = 1s; }
  /// "a", "b-" (unhealthy), "c?" (learner, not healthy), "d@a" on the host of a; "e=f": named e, its ID is f.
  void members(const std::vector<std::string>& who, const std::string& cluster = "1") {
    Json list = Json::array();
    for (const std::string& one : who) {
      const std::string name = one.substr(0, 1), node = one.size() == 3 && one[1] == '@' ? one.substr(2) : name,
                        id = one.size() == 3 && one[1] == '=' ? one.substr(2) : name;
      const bool learner = one.ends_with('?');
      list.push_back(
          {{"id", id}, {"name", name}, {"node", "worker-" + node}, {"voter", !learner}, {"healthy", !learner && !one.ends_with('-')}});
    }
    event("etcd_members", "data", {{"serves", true}, {"wanted", 3}, {"cluster_id", cluster}, {"members", list}});
  }
  void silence() { event("etcd_members", "data", {{"serves", false}, {"wanted", 3}}); }
  void fault(const std::string& kind, const std::vector<std::string>& nodes) {
    event(history::event_kind::fault_injected, kind, {{"fault_kind", kind}, {"targets", nodes}});
  }
  void healed(const std::string& id) { event(history::event_kind::fault_healed, id, Json::object()); }
  void phase(const std::string& phase) { event("etcd_status", "data", {{"phase", phase}}); }
  void recovery(bool from_backup = false) {
    event("etcd_recovery", "data", {{"id", "r1"}, {"fromBackup", from_backup}, {"restoredRevision", 10}, {"raisedTo", 1010}});
  }
  /// "5", or "5!" for a broken one; named and dated by its revision.
  void backups(const std::vector<std::string>& objects, const std::vector<std::string>& claimed) {
    Json list = Json::array();
    for (const std::string& one : objects) {
      list.push_back({{"name", one.substr(0, 1)}, {"revision", std::atoi(one.c_str())}, {"whole", !one.ends_with('!')}});
    }
    event("etcd_backups", "data", {{"answers", true}, {"objects", list}, {"claimed", claimed}});
  }
  void store_falls_silent() {
    fault("backup_store", {"store"});
    event("etcd_backups", "data", {{"answers", false}});
  }
  void operator_dies() {
    event("fault_injected", "killed", {{"fault_kind", "kill_process"}, {"process", "etcd_operator"}, {"targets", {"control"}}});
  }
};

struct MembershipCase {
  const char* name;
  Verdict verdict;
  void (*tell)(MembershipStory& story);
};

void expect(const GuaranteeType& type, std::initializer_list<MembershipCase> cases) {
  for (const MembershipCase& each : cases) {
    MembershipStory story;
    each.tell(story);
    story.end();
    const Guarantee result = testing::judged(type, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

void away_four_times(MembershipStory& story, runtime::Duration each) {
  story.members({"a", "b", "c-"});
  for (const char* id : {"off-1", "off-2", "off-3", "off-4"}) {
    story.event(history::event_kind::fault_injected, id, {{"fault_kind", "power_off"}, {"targets", Json::array({"worker-c"})}});
    story.wait(each);
    story.healed(id);
  }
  story.members({"a", "b", "c"});
}

void operators_killed(MembershipStory& story, runtime::Duration each) {
  story.members({"a", "b", "c-"});
  for (const char* id : {"kill-1", "kill-2", "kill-3", "kill-4"}) {
    story.event(history::event_kind::fault_injected, id,
                {{"fault_kind", "kill_process"}, {"process", "etcd_operator"}, {"targets", Json::array({"worker-x"})}});
    story.wait(each);
  }
  story.members({"a", "b"});
}

TEST(MembershipSteps, TellGoodFromBad) {
  expect(guarantee::etcd_changed_one_by_one,
         {
             {"not watched", Verdict::not_applicable, [](MembershipStory&) {}},
             {"never answered", Verdict::unknown, [](MembershipStory& s) { s.silence(); }},
             {"grown by learners", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a"});
    s.members({"a", "b?"});
    s.members({"a", "b-"});
    s.members({"a", "b"});
    s.members({"a", "b", "c?"});
    s.members({"a", "b", "c"});
  }},
             {"the next learner right after a promotion", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a"});
    s.members({"a", "b?"});
    s.members({"a", "b-", "c?"});
    s.members({"a", "b", "c?"});
    s.members({"a", "b", "c"});
  }},
             {"two learners", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a"});
    s.members({"a", "b?", "c?"});
  }},
             {"two on one host", Verdict::fail, [](MembershipStory& s) { s.members({"a", "b", "c@a"}); }},
             {"a second one before the first had caught up", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a"});
    s.members({"a", "b-"});
    s.members({"a", "b-", "c?"});
  }},
             {"one that has not started has a vote", Verdict::fail,
              [](MembershipStory& s) {
    s.event("etcd_members", "data",
            {{"serves", true}, {"members", Json::array({{{"id", "a"}, {"name", ""}, {"node", "n"}, {"voter", true}}})}});
  }},
             {"a dead one is never taken out", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c-"});
    s.wait(1min);
    s.event(history::event_kind::phase, "cleanup", Json::object());
  }},
             {"a dead one stays while the operator sees no quorum", Verdict::pass,
              [](MembershipStory& s) {
    s.event("etcd_status", "data", {{"available", false}});
    s.members({"a", "b", "c-"});
    s.wait(1min);
    s.event(history::event_kind::phase, "cleanup", Json::object());
  }},
             {"a dead one stays while it is paused", Verdict::pass,
              [](MembershipStory& s) {
    s.event("etcd_status", "data", {{"available", true}, {"paused", true}});
    s.members({"a", "b", "c-"});
    s.wait(1min);
    s.event(history::event_kind::phase, "cleanup", Json::object());
  }},
             {"one comes back again and again, and is never seen to answer", Verdict::fail,
              [](MembershipStory& s) { away_four_times(s, 12s); }},
             {"one comes back again and again, too late", Verdict::fail, [](MembershipStory& s) { away_four_times(s, 1min); }},
             {"a dead one stays while one operator after the other is killed", Verdict::pass,
              [](MembershipStory& s) { operators_killed(s, 12s); }},
             {"a dead one is never taken out, and operators are killed now and then", Verdict::fail,
              [](MembershipStory& s) { operators_killed(s, 1min); }},
             {"a learner was not seen, just after a new wish", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b"});
    s.fault("change_etcd", {});
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][2]["unlearned"] = true;
  }},
             {"a learner was not seen, and was promoted", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b"});
    s.event("kubernetes_event", "EtcdCluster/data", {{"reason", "MemberPromoted"}, {"message", "Member c votes from now on"}});
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][2]["unlearned"] = true;
  }},
             {"one was never a learner", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b"});
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][2]["unlearned"] = true;
  }},
             {"one that lost its disk comes back as itself", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"a-", "b", "c"});
    s.members({"a", "b", "c"});
  }},
             {"one that lost its disk had answered a moment before", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.silence();
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"a", "b", "c"});
    s.members({"a-", "b", "c"});
  }},
             {"one that lost its disk in an outage is there after it", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.silence();
    s.fault("reinstall_machine", {"worker-a"});
    s.wait(5s);
    s.members({"a", "b", "c"});
  }},
             {"one that lost its disk is replaced", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"a-", "b", "c"});
    s.members({"b", "c"});
    s.members({"b", "c", "d?"});
    s.members({"b", "c", "d"});
  }},
             {"one is given up at once", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.members({"a-", "b", "c"});
    s.members({"b", "c"});
  }},
             {"one that loses packets answers us, but not its operator", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.event(history::event_kind::fault_injected, "packet_loss-1",
            {{"fault_kind", "packet_loss"}, {"targets", Json::array({"worker-a"})}, {"effects", Json::array({"member_hit"})}});
    s.wait(20s);
    s.members({"a", "b", "c"});
    s.members({"a-", "b", "c"});
    s.members({"b", "c"});
    s.healed("packet_loss-1");
  }},
             {"the leader is removed", Verdict::fail,
              [](MembershipStory& s) {
    s.record.header.timers.healer_poll_interval = 10s;
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][0]["leader"] = true;
    s.members({"b", "c"});
  }},
             {"the leader is removed, and nobody answers before the next is elected", Verdict::fail,
              [](MembershipStory& s) {
    s.record.header.timers.healer_poll_interval = 10s;
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][0]["leader"] = true;
    s.silence();
    s.members({"b", "c"});
  }},
             {"the leader dies, and is removed when its time is over", Verdict::pass,
              [](MembershipStory& s) {
    s.record.header.timers.healer_poll_interval = 10s;
    s.members({"a", "b", "c"});
    s.record.events.back().fields["members"][0]["leader"] = true;
    s.silence();
    s.members({"a-", "b", "c"});
    s.wait(40s);
    s.members({"b", "c"});
  }},
             {"one is given up for its silence in a long outage", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.event(history::event_kind::fault_injected, "power_off-1",
            {{"fault_kind", "power_off"},
             {"targets", Json::array({"worker-a", "worker-b"})},
             {"effects", Json::array({"power_lost", "member_hit"})}});
    s.silence();
    s.wait(1min);
    s.members({"a-", "b", "c"});
    s.members({"b", "c"});
    s.healed("power_off-1");
  }},
             {"two learners", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a"});
    s.members({"a", "b?", "c?"});
  }},
             {"a voter more while one has long been down", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c-"});
    s.wait(1min);
    s.members({"a", "b", "c-", "d"});
  }},
             {"a voter more while one just went down", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b"});
    s.members({"a", "b-"});
    s.members({"a", "b-", "d"});
  }},
             {"the dead one is removed", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c-"});
    s.wait(8s);
    s.members({"a", "b"});
  }},
             {"a healthy one is removed where two of five are dead", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c", "d-", "e-"});
    s.members({"a", "b", "d-", "e-"});
  }},
             {"a dead one is removed as soon as the others answer again", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c", "d-"});
    s.wait(8s);
    s.members({"a", "b-", "c-", "d-"});
    s.members({"a", "b", "c"});
  }},
             {"five become three, one by one", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c", "d", "e"});
    s.members({"a", "b", "c", "d"});
    s.members({"a", "b", "c"});
  }},
             {"a name is used again", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.members({"a", "b", "c=x"});
  }},
             {"begun again after silence", Verdict::pass,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.silence();
    s.members({"c"});
  }},
         });
}

TEST(MembershipSteps, LetALearnerWaitWhileAVoterIsUnwell) {
  const auto verdict = [](const std::string& third_voter) {
    MembershipStory story;
    story.members({"a", "b", "c"});
    story.members({"a", "b", third_voter, "d?"});
    story.record.events.back().fields["members"][3]["version"] = "3.5.33";
    story.wait(1min);
    story.members({"a", "b", "c", "d?"});
    const std::vector<std::string> evidence = testing::judged(guarantee::etcd_changed_one_by_one, story.record).evidence;
    return std::ranges::any_of(evidence, [](const std::string& one) { return one.find("d did not respond") != std::string::npos; })
               ? Verdict::fail
               : Verdict::pass;
  };
  EXPECT_EQ(verdict("c-"), Verdict::pass);
  EXPECT_EQ(verdict("c"), Verdict::fail);
}

TEST(NeedlessRecovery, IsToldFromANeededOne) {
  expect(guarantee::no_needless_recovery, {
                                              {"not watched", Verdict::not_applicable, [](MembershipStory&) {}},
                                              {"none", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
  }},
                                              {"two of three lost their disks", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a", "worker-b"});
    s.silence();
    s.members({"c"});
    s.recovery();
  }},
                                              {"told before it is seen", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a", "worker-b"});
    s.silence();
    s.recovery();
    s.members({"c"});
  }},
                                              {"one was asked just before it lost its disk", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a", "worker-b"});
    s.members({"a", "b", "c"});
    s.silence();
    s.members({"c"});
  }},
                                              {"grown again before it is seen", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a", "worker-b"});
    s.silence();
    s.members({"c", "d"});
    s.recovery();
  }},
                                              {"while the quorum lives, and grown again", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a"});
    s.silence();
    s.members({"c", "d"});
  }},
                                              {"while the quorum lives", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"a-", "b", "c"});
    s.silence();
    s.members({"c"});
  }},
                                              {"told only", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.recovery();
  }},
                                              {"a partition taken for death", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("partition", {"worker-a", "worker-b"});
    s.silence();
    s.members({"c"});
    s.recovery();
  }},
                                              {"from a backup while the quorum lives", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.silence();
    s.members({"d"}, "2");
  }},
                                              {"asked for", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("restore_etcd", {"worker-a"});
    s.event("etcd_restore", "r", {{"phase", "Started"}});
    s.silence();
    s.members({"d"}, "2");
    s.recovery();
  }},
                                              {"all data is gone, and nothing is begun", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a"});
    s.fault("reinstall_machine", {"worker-a"});
    s.silence();
  }},
                                              {"all data is gone, and a backup is restored", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a"});
    s.fault("reinstall_machine", {"worker-a"});
    s.silence();
    s.members({"b"}, "2");
    s.recovery(true);
  }},
                                              {"one may come back with its data, and a backup is restored", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a", "worker-b"});
    s.fault("power_off", {"worker-c"});
    s.silence();
    s.members({"d"}, "2");
    s.recovery(true);
  }},
                                              {"a restore serves, loses its disk and starts over", Verdict::pass,
                                               [](MembershipStory& s) {
    s.members({"a"});
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"b"}, "2");
    s.fault("reinstall_machine", {"worker-b"});
    s.recovery(true);
    s.record.events.back().fields["member"] = "c";
    s.members({"c"}, "3");
  }},
                                              {"all data is gone, and it is begun empty", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a"});
    s.fault("reinstall_machine", {"worker-a"});
    s.silence();
    s.members({"b"}, "2");
  }},
                                              {"lost one by one, each replaced", Verdict::fail,
                                               [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.fault("reinstall_machine", {"worker-a"});
    s.members({"b", "c", "d"});
    s.fault("reinstall_machine", {"worker-b"});
    s.silence();
    s.members({"c"});
  }},
                                          });
}

TEST(NeedlessRecovery, IsNotExcusedByAnEarlierRestore) {
  for (const bool restarts_again : {false, true}) {
    MembershipStory story;
    story.members({"a", "b", "c"});
    story.fault("restore_etcd", {"worker-a"});
    story.event("etcd_restore", "r", {{"uid", "1"}, {"phase", "Started"}});
    story.silence();
    story.members({"d", "e", "f"}, "2");
    story.recovery(true);
    story.event("etcd_restore", "r", {{"uid", "1"}, {"phase", "Finished"}});
    story.wait(1min);
    story.silence();
    if (restarts_again) story.members({"g"}, "3");
    story.end();
    EXPECT_EQ(testing::judged(guarantee::no_needless_recovery, story.record).verdict, restarts_again ? Verdict::fail : Verdict::pass);
  }
}

TEST(UpgradeInOrder, TellsGoodFromBad) {
  // "a1": version 1, healthy; "a1*": leads; "a-": does not answer.
  const auto look = [](MembershipStory& s, const std::vector<std::string>& who) {
    Json list = Json::array();
    for (const std::string& one : who) {
      const std::string name = one.substr(0, 1);
      Json member = {{"id", name}, {"name", name}, {"node", "worker-" + name}, {"voter", true}, {"healthy", one[1] != '-'}};
      if (one[1] != '-') member["version"] = one.substr(1, 1);
      if (one.ends_with('*')) member["leader"] = true;
      list.push_back(std::move(member));
    }
    s.event("etcd_members", "data", {{"serves", true}, {"members", list}});
  };
  const struct {
    const char* name;
    Verdict verdict;
    std::vector<std::vector<std::string>> looks;
  } cases[] = {
      {"no upgrade", Verdict::not_applicable, {{"a1*", "b1", "c1"}}},
      {"leader last",
       Verdict::pass,
       {{"a1*", "b1", "c1"},
        {"a1*", "b-", "c1"},
        {"a1*", "b2", "c1"},
        {"a1*", "b2", "c-"},
        {"a1", "b2*", "c2"},
        {"a-", "b2*", "c2"},
        {"a2", "b2*", "c2"}}},
      {"leader first", Verdict::fail, {{"a1*", "b1", "c1"}, {"a-", "b1*", "c1"}, {"a2", "b1*", "c1"}}},
      {"leader stopped, then an election", Verdict::fail, {{"a1*", "b1", "c1"}, {"Pod/a"}, {}, {"a-", "b1*", "c1"}, {"a2", "b1*", "c1"}}},
      {"an election, then the old leader stopped",
       Verdict::pass,
       {{"a1*", "b1", "c1"}, {}, {"Pod/a"}, {"a-", "b1*", "c1"}, {"a2", "b1*", "c1"}}},
      {"two are away, and none has changed", Verdict::not_applicable, {{"a1*", "b1", "c1", "d1", "e1"}, {"a1*", "b-", "c-", "d1", "e1"}}},
      {"two answer late after an election",
       Verdict::pass,
       {{"a1*", "b1", "c1", "d1", "e1"},
        {"a1*", "b-", "c1", "d1", "e1"},
        {},
        {"a1", "b2*", "c-", "d-", "e1"},
        {"a1", "b2*", "c1", "d1", "e1"}}},
      {"the last two between two looks", Verdict::pass, {{"a1*", "b1", "c1"}, {"a1*", "b2", "c-"}, {"a2", "b2*", "c2"}}},
      {"two at once", Verdict::fail, {{"a1*", "b1", "c1", "d1", "e1"}, {"a1*", "b-", "c-", "d1", "e1"}, {"a1*", "b2", "c2", "d1", "e1"}}},
  };
  for (const auto& each : cases) {
    MembershipStory story;
    story.fault("change_etcd", {});
    for (const auto& who : each.looks) {
      if (who.empty()) story.silence();
      else if (who.front().starts_with("Pod/")) story.event("kubernetes_event", who.front(), {{"reason", "Killing"}});
      else look(story, who);
    }
    const Guarantee result = testing::judged(guarantee::upgrade_in_order, story.record);
    EXPECT_EQ(result.verdict, each.verdict) << each.name << ": " << result.reason;
  }
}

TEST(UpgradeInOrder, TakesNoMemberForStoppedThatTellsItsVersion) {
  for (const auto& [told, verdict] : {std::pair("3.4.23", Verdict::pass), std::pair("", Verdict::fail)}) {
    MembershipStory story;
    const auto look = [&](const std::vector<std::string>& who, const char* of_a, const char* of_b) {
      story.members(who);
      story.record.events.back().fields["members"][0]["version"] = of_a;
      story.record.events.back().fields["members"][1]["version"] = of_b;
    };
    look({"a", "b", "c"}, "3.4.23", "3.4.23");
    story.fault("change_etcd", {});
    look({"a-", "b-", "c"}, "", told);
    look({"a", "b", "c"}, "3.4.24", "3.4.23");
    EXPECT_EQ(testing::judged(guarantee::upgrade_in_order, story.record).verdict, verdict) << told;
  }
}

TEST(UpgradeInOrder, StopsNeitherOfTwo) {
  for (const auto& [who, verdict] :
       {std::pair(std::vector<std::string>{"a", "b"}, Verdict::fail), std::pair(std::vector<std::string>{"a", "b", "c"}, Verdict::pass)}) {
    MembershipStory story;
    for (const char* version : {"3.4.23", "3.4.24"}) {
      story.members(who);
      story.record.events.back().fields["members"][0]["version"] = version;
      story.fault("change_etcd", {});
    }
    EXPECT_EQ(testing::judged(guarantee::upgrade_in_order, story.record).verdict, verdict);
  }
}

TEST(UpgradeInOrder, AllowsForAThirdVoterThatCameBetweenTwoLooks) {
  for (const bool votes : {true, false}) {
    MembershipStory story;
    story.members({"a", "b"});
    story.record.events.back().fields["members"][0]["version"] = "3.4.23";
    story.fault("change_etcd", {});
    story.members({"a", "b", "c"});
    story.record.events.back().fields["members"][0]["version"] = "3.4.24";
    story.record.events.back().fields["members"][2]["voter"] = votes;
    EXPECT_EQ(testing::judged(guarantee::upgrade_in_order, story.record).verdict, votes ? Verdict::pass : Verdict::fail);
  }
}

TEST(UpgradeInOrder, StopsNobodyOnceAnotherIsKnownToBeAway) {
  // "a" changes its version; "b" loses power so much before "a" falls silent.
  const auto verdict = [](runtime::Duration before) {
    MembershipStory story;
    const auto look = [&](const std::vector<std::string>& who, const char* version) {
      story.members(who);
      story.record.events.back().fields["members"][0]["version"] = version;
    };
    look({"a", "b", "c", "d", "e"}, "3.4.23");
    story.fault("change_etcd", {});
    if (before < 0s) look({"a-", "b", "c", "d", "e"}, "");
    story.fault("power_off", {"worker-b"});
    story.wait(std::chrono::abs(before));
    look({"a-", "b-", "c", "d", "e"}, "");
    look({"a", "b-", "c", "d", "e"}, "3.4.24");
    return testing::judged(guarantee::upgrade_in_order, story.record).verdict;
  };
  EXPECT_EQ(verdict(-1s), Verdict::pass);
  EXPECT_EQ(verdict(0s), Verdict::pass);
  EXPECT_EQ(verdict(10s), Verdict::fail);
}

TEST(UpgradeInOrder, NeedsNoSecondBackupAfterAPause) {
  for (const std::string wanted : {"3.4.24", "3.4.25"}) {
    MembershipStory story;
    const auto runs = [&story](const std::string& version) {
      story.event("etcd_members", "data",
                  {{"serves", true}, {"members", {{{"id", "a"}, {"name", "a"}, {"healthy", true}, {"version", version}}}}});
    };
    runs("3.4.23");
    story.fault("change_etcd", {});
    story.event("etcd_status", "data", {{"wanted_version", "3.4.24"}});
    story.backups({"5"}, {});
    story.fault("change_etcd", {});
    story.event("etcd_status", "data", {{"wanted_version", "3.4.24"}});  // a look that began before the change
    story.event("etcd_status", "data", {{"wanted_version", wanted}});
    runs(wanted);
    EXPECT_EQ(testing::judged(guarantee::upgrade_in_order, story.record).verdict, wanted == "3.4.24" ? Verdict::pass : Verdict::fail);
  }
}

TEST(UpgradeInOrder, ComesAfterABackupAndLeavesNoMinorVersionOut) {
  const auto verdict = [](bool backed_up, const std::string& version) {
    MembershipStory story;
    const auto look = [&](const std::string& runs) {
      story.members({"a"});
      story.record.events.back().fields["members"][0]["version"] = runs;
    };
    look("3.4.23");
    story.backups({"5"}, {});
    story.fault("change_etcd", {});
    story.backups(backed_up ? std::vector<std::string>{"5", "6"} : std::vector<std::string>{"5"}, {});
    look(version);
    return testing::judged(guarantee::upgrade_in_order, story.record).verdict;
  };
  EXPECT_EQ(verdict(true, "3.5.1"), Verdict::pass);
  EXPECT_EQ(verdict(false, "3.5.1"), Verdict::fail);
  EXPECT_EQ(verdict(true, "3.6.0"), Verdict::fail);
}

TEST(UpgradeInOrder, StopsNobodyForAVersionThatCannotFollow) {
  const auto verdict = [](const std::string& wanted, bool disturbed) {
    MembershipStory story;
    const auto look = [&](const std::vector<std::string>& who) {
      story.members(who);
      for (Json& member : story.record.events.back().fields["members"]) {
        if (runtime::bool_at(member, {"healthy"})) member["version"] = "3.4.23";
      }
    };
    look({"a", "b", "c"});
    story.fault("change_etcd", {});
    if (disturbed) story.fault("power_off", {"worker-b"});
    look({"a", "b-", "c"});
    story.event("etcd_status", "data", {{"wanted_version", wanted}});
    return testing::judged(guarantee::upgrade_in_order, story.record).verdict;
  };
  EXPECT_EQ(verdict("3.6.0", false), Verdict::fail);
  EXPECT_EQ(verdict("3.5.1", false), Verdict::not_applicable);
  EXPECT_EQ(verdict("3.6.0", true), Verdict::not_applicable);
}

TEST(UpgradeInOrder, MaySeeTheBackupAMomentAfterTheMember) {
  for (const auto& [wait, verdict] : {std::pair(-500ms, Verdict::pass), std::pair(5000ms, Verdict::fail)}) {
    MembershipStory story;
    const auto look = [&](const std::string& runs) {
      story.members({"a"});
      story.record.events.back().fields["members"][0]["version"] = runs;
    };
    look("3.4.23");
    story.backups({"5"}, {});
    story.fault("change_etcd", {});
    look("3.5.1");
    story.wait(wait);
    story.backups({"5", "6"}, {});
    EXPECT_EQ(testing::judged(guarantee::upgrade_in_order, story.record).verdict, verdict);
  }
}

TEST(BackupsKept, TellsGoodFromBad) {
  expect(guarantee::backups_kept, {
                                      {"none watched", Verdict::not_applicable, [](MembershipStory&) {}},
                                      {"old ones are pruned", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.backups({"1", "2"}, {"1", "2"});
    s.backups({"2"}, {"2"});
  }},
                                      {"an old one is restored", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1"});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}});
  }},
                                      {"one is asked for, and an old one restored", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1"});
    s.fault("restore_etcd", {});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}});
  }},
                                      {"the newer one was stored by an operator that died", Verdict::pass,
                                       [](MembershipStory& s) {
    s.operator_dies();
    s.backups({"1", "2"}, {"1"});
    s.wait(10min);
    s.fault("restore_etcd", {});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"requestedBy", "EtcdRestore/r"}});
  }},
                                      {"and noted before", Verdict::fail,
                                       [](MembershipStory& s) {
    s.operator_dies();
    s.backups({"1", "2"}, {"1", "2"});
    s.wait(10min);
    s.fault("restore_etcd", {});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}});
  }},
                                      {"one is asked for, and a newer one taken meanwhile", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1"});
    s.fault("restore_etcd", {});
    s.backups({"2", "3"}, {"2"});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 2}, {"requestedBy", "EtcdRestore/r"}});
  }},
                                      {"one is taken before we hear of the restore", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1", "5"}, {"1"});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"raisedTo", 5}});
  }},
                                      {"it holds less than its name says", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1"});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 2}, {"restoredRevision", 1}});
  }},
                                      {"the newest one is restored", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1"});
    s.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 2}});
  }},
                                      {"newer ones are pruned before older ones", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2", "3"}, {"1"});
    s.backups({"1", "3", "4"}, {"1"});
  }},
                                      {"but for the one that a recovery began with", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.phase("Recovering");
    s.wait(60s);
    s.backups({"1", "2", "3"}, {"1"});
    s.backups({"1", "3", "4"}, {"1"});
  }},
                                      {"until that is long over, or given up", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.phase("Recovering");
    s.phase("QuorumLost");
    s.wait(60s);
    s.backups({"1", "2", "3"}, {"1"});
    s.backups({"1", "3", "4"}, {"1"});
  }},
                                      {"the last one is pruned", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.backups({}, {});
  }},
                                      {"the newest one is pruned", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2"}, {"1", "2"});
    s.backups({"1"}, {"1"});
  }},
                                      {"one that is not there is counted", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1", "2"});
    s.wait(5s);
    s.backups({"1"}, {"1", "2", "3"});
  }},
                                      {"one that is not there is counted to the end", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1", "2"});
    s.wait(5s);
    s.event(history::event_kind::phase, "cleanup", Json::object());
  }},
                                      {"one that is broken is counted", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2!"}, {"1", "2"});
    s.wait(5s);
    s.backups({"1", "2!"}, {"1", "2"});
  }},
                                      {"a broken one is left that nobody counts", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1", "2!"}, {"1"});
    s.record.events.back().fields["objects"][1]["damaged"] = true;
    s.wait(5s);
    s.event(history::event_kind::phase, "cleanup", Json::object());
  }},
                                      {"a broken one is removed", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1", "2!"}, {"1"});
    s.record.events.back().fields["objects"][1]["damaged"] = true;
    s.backups({"1"}, {"1"});
    s.wait(5s);
    s.backups({"1", "3"}, {"1", "3"});
  }},
                                      {"counted a moment too early", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1", "2"});
    s.backups({"1", "2"}, {"1", "2"});
  }},
                                      {"the store lies for a while", Verdict::pass,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.fault("backup_store", {"worker-a"});
    s.backups({"1!"}, {"1"});
    s.backups({}, {"1"});
    s.healed("backup_store");
    s.backups({"1"}, {"1"});
  }},
                                      {"counted while the store loses", Verdict::fail,
                                       [](MembershipStory& s) {
    s.backups({"1"}, {"1"});
    s.fault("backup_store", {"worker-a"});
    s.backups({"1"}, {"1", "2"});
    s.healed("backup_store");
    s.backups({"1"}, {"1", "2"});
    s.wait(5s);
    s.backups({"1"}, {"1", "2", "3"});
  }},
                                  });
}

TEST(BackupsKept, AreWaitedForWhileTheyAreBeingStored) {
  const auto verdict = [](const std::string& arrives) {
    MembershipStory story;
    story.backups({"1"}, {"1"});
    story.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"raisedTo", 5}});
    story.backups({"1", arrives}, {"1", arrives});
    return testing::judged(guarantee::backups_kept, story.record).verdict;
  };
  EXPECT_EQ(verdict("2"), Verdict::fail);
  EXPECT_EQ(verdict("6"), Verdict::pass);
}

TEST(BackupsKept, AreNotWaitedForWhenAnOperatorThatDiedHadSentThem) {
  for (const auto& [killed, verdict] : {std::pair("etcd_operator", Verdict::pass), std::pair("node_healer", Verdict::fail)}) {
    MembershipStory story;
    story.backups({"1"}, {"1"});
    story.event(history::event_kind::fault_injected, "kill", {{"fault_kind", "kill_process"}, {"process", killed}});
    story.event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"reason", "RecoveryStarted"}});
    story.backups({"1", "2"}, {"1"});
    story.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"raisedTo", 5}});
    EXPECT_EQ(testing::judged(guarantee::backups_kept, story.record).verdict, verdict) << killed;
  }
}

TEST(BackupsKept, MayBeMendedTooLateForARecovery) {
  for (const bool is_late : {true, false}) {
    MembershipStory story;
    const auto start = [&] { story.event(history::event_kind::kubernetes_event, "EtcdCluster/data", {{"reason", "RecoveryStarted"}}); };
    story.backups({"1", "2"}, {"1", "2"});
    story.event(history::event_kind::fault_injected, "damage",
                {{"fault_kind", "damage_backup"}, {"effects", {"backups_troubled", "backup_damaged"}}});
    if (is_late) start();
    story.healed("damage");
    story.wait(1min);
    if (!is_late) start();
    story.backups({"1", "2"}, {"1"});
    story.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"raisedTo", 5}});
    EXPECT_EQ(testing::judged(guarantee::backups_kept, story.record).verdict, is_late ? Verdict::pass : Verdict::fail);
  }
}

TEST(BackupsKept, LetsOneStayUntilItsRestoreHasFinished) {
  const auto verdict = [](bool has_finished) {
    MembershipStory story;
    story.backups({"1"}, {"1"});
    story.event("etcd_recovery", "data", {{"fromBackup", true}, {"snapshotRevision", 1}, {"requestedBy", "EtcdRestore/r"}});
    if (has_finished) story.event("etcd_restore", "r", {{"phase", "Finished"}});
    story.wait(1min);
    story.backups({"1", "2", "3"}, {"1"});
    story.backups({"1", "3", "4"}, {"1"});
    if (!has_finished) story.event("etcd_restore", "r", {{"phase", "Finished"}});
    return testing::judged(guarantee::backups_kept, story.record).verdict;
  };
  EXPECT_EQ(verdict(false), Verdict::pass);
  EXPECT_EQ(verdict(true), Verdict::fail);
}

TEST(RevisionsAndRestores, TellGoodFromBad) {
  expect(guarantee::etcd_revisions_rise, {
                                             {"not watched", Verdict::not_applicable, [](MembershipStory&) {}},
                                             {"rise", Verdict::pass, [](MembershipStory& s) { s.members({"a"}); }},
                                             {"went back", Verdict::fail,
                                              [](MembershipStory& s) {
    s.members({"a"});
    s.event("etcd_revision_back", "data", {{"from", 9}, {"to", 5}});
  }},
                                             {"watchers are told", Verdict::pass,
                                              [](MembershipStory& s) {
    s.members({"a"});
    s.recovery();
    s.event("etcd_relist", "data", Json::object());
    s.wait(1min);
    s.members({"a"});
  }},
                                             {"watchers are told long before the status is", Verdict::pass,
                                              [](MembershipStory& s) {
    s.silence();
    s.members({"a"});
    s.event("etcd_relist", "data", Json::object());
    s.wait(1min);
    s.recovery();
    s.wait(1min);
    s.members({"a"});
  }},
                                             {"watchers were told of the outage before", Verdict::fail,
                                              [](MembershipStory& s) {
    s.event("etcd_relist", "data", Json::object());
    s.wait(1min);
    s.silence();
    s.members({"a"});
    s.recovery();
    s.wait(1min);
    s.members({"a"});
  }},
                                             {"for longer than TCP allows", Verdict::fail,
                                              [](MembershipStory& s) {
    s.members({"a"});
    s.fault("reinstall_machine", {"worker-a"});
    s.recovery();
    s.wait(1min);
    s.event("etcd_relist", "data", Json::object());
    s.wait(1min);
    s.members({"a"});
  }},
                                             {"watchers are not told", Verdict::fail,
                                              [](MembershipStory& s) {
    s.members({"a"});
    s.recovery();
    s.wait(1min);
    s.members({"a"});
  }},
                                         });
  expect(guarantee::restores_finish,
         {
             {"none", Verdict::not_applicable, [](MembershipStory&) {}},
             {"finished", Verdict::pass,
              [](MembershipStory& s) {
    s.event("etcd_restore", "r", {{"phase", "Started"}});
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"failed", Verdict::fail, [](MembershipStory& s) { s.event("etcd_restore", "r", {{"phase", "Failed"}}); }},
             {"stopped before the backup could be read", Verdict::fail,
              [](MembershipStory& s) {
    s.store_falls_silent();
    s.fault("restore_etcd", {"worker-a"});
    s.silence();
    s.wait(1min);
    s.healed("backup_store");
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"the store's trouble grows after it could be read", Verdict::pass,
              [](MembershipStory& s) {
    s.fault("backup_store", {"store"});
    s.fault("restore_etcd", {"worker-a"});
    s.store_falls_silent();
    s.silence();
    s.wait(1min);
    s.healed("backup_store");
    s.recovery(true);
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"the store fails after it could be read", Verdict::pass,
              [](MembershipStory& s) {
    s.fault("restore_etcd", {"worker-a"});
    s.store_falls_silent();
    s.silence();
    s.wait(1min);
    s.healed("backup_store");
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"it was read, and the rest takes long", Verdict::pass,
              [](MembershipStory& s) {
    s.store_falls_silent();
    s.fault("restore_etcd", {"worker-a"});
    s.silence();
    s.event("kubernetes_event", "EtcdCluster/data", {{"reason", "RecoveryStep"}, {"message", "Recovery r1: Bump"}});
    s.wait(1min);
    s.healed("backup_store");
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"a troubled store can be read", Verdict::pass,
              [](MembershipStory& s) {
    s.fault("backup_store", {"store"});
    s.fault("restore_etcd", {"worker-a"});
    s.silence();
    s.recovery(true);
    s.wait(1min);
    s.healed("backup_store");
    s.event("etcd_restore", "r", {{"phase", "Finished"}});
  }},
             {"finished, and whole", Verdict::pass,
              [](MembershipStory& s) {
    s.recovery();
    s.members({"a", "b", "c"});
    s.event("etcd_restore", "r", {{"phase", "Finished"}, {"cluster", "data"}});
  }},
             {"finished before it was whole", Verdict::fail,
              [](MembershipStory& s) {
    s.recovery();
    s.members({"a"});
    s.event("etcd_restore", "r", {{"phase", "Finished"}, {"cluster", "data"}});
  }},
             {"finished, and we lose a member's answer", Verdict::pass,
              [](MembershipStory& s) {
    s.fault("packet_loss", {"worker-b"});
    s.wait(1min);
    s.recovery();
    s.members({"a"});
    s.event("etcd_restore", "r", {{"phase", "Finished"}, {"cluster", "data"}});
    s.healed("packet_loss");
  }},
             {"finished, and the next one stops the members", Verdict::pass,
              [](MembershipStory& s) {
    s.recovery();
    s.members({"a", "b", "c"});
    s.event("etcd_restore", "r", {{"phase", "Finished"}, {"cluster", "data"}});
    s.wait(3s);
    s.fault("restore_etcd", {"worker-a"});
    s.members({"a"});
  }},
             {"finished before it had begun", Verdict::fail,
              [](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.event("etcd_restore", "r", {{"phase", "Finished"}, {"cluster", "data"}});
  }},
         });
}

TEST(Restores, MayBeOvertakenAndAreNotRunAgain) {
  const auto judged = [](std::initializer_list<const char*> run_in_turn) {
    MembershipStory story;
    story.event("etcd_restore", "a", {{"phase", "Started"}});
    for (const char* name : run_in_turn) story.event("etcd_recovery", "data", {{"requestedBy", std::string("EtcdRestore/") + name}});
    story.event("etcd_restore", "a", {{"phase", "Failed"}});
    story.end();
    return testing::judged(guarantee::restores_finish, story.record).verdict;
  };
  EXPECT_EQ(judged({"a", "b"}), Verdict::pass);
  EXPECT_EQ(judged({"b"}), Verdict::fail);
  EXPECT_EQ(judged({"b", "a"}), Verdict::fail);
  EXPECT_EQ(judged({"a", "b", "a"}), Verdict::fail);
}

TEST(Restores, IntoACopyMayFailOnlyWhileAnotherOneRuns) {
  const auto judged = [](std::initializer_list<std::pair<std::string, const char*>> phases) {
    MembershipStory story;
    for (const auto& [name, phase] : phases) {
      story.wait(1s);
      story.event("etcd_restore", name, {{"phase", phase}, {"cluster", name == "elsewhere" ? "another" : "copy"}, {"revision", 1}});
    }
    story.end();
    return testing::judged(guarantee::restores_finish, story.record).verdict;
  };
  EXPECT_EQ(judged({{"a", "Started"}, {"b", "Started"}, {"a", "Failed"}, {"b", "Finished"}}), Verdict::pass);
  EXPECT_EQ(judged({{"a", "Started"}, {"b", "Finished"}, {"a", "Failed"}}), Verdict::pass);
  EXPECT_EQ(judged({{"a", "Failed"}, {"b", "Finished"}}), Verdict::fail);
  EXPECT_EQ(judged({{"b", "Finished"}, {"a", "Failed"}}), Verdict::fail);
  EXPECT_EQ(judged({{"a", "Started"}, {"elsewhere", "Finished"}, {"a", "Failed"}}), Verdict::fail);
}

TEST(Restores, MayTakeTheNameOfAnEarlierOne) {
  MembershipStory story;
  int uid = 0;
  for (const char* name : {"a", "b", "a"}) {
    story.event("etcd_restore", name, {{"uid", std::to_string(++uid)}, {"phase", "Finished"}});
    story.event("etcd_recovery", "data", {{"requestedBy", std::string("EtcdRestore/") + name}});
  }
  EXPECT_EQ(testing::judged(guarantee::restores_finish, story.record).verdict, Verdict::pass);
}

TEST(OldData, StaysWhereNoFaultTookIt) {
  const auto old_data = [](MembershipStory& s, bool kept) {
    s.event("etcd_old_data", "data",
            {{"recovery", "r1"}, {"members", Json::array({{{"name", "a"}, {"node", "worker-a"}, {"kept", kept}}})}});
  };
  const auto verdict = [&](bool kept, bool emptied) {
    MembershipStory story;
    if (emptied) story.fault("reinstall_machine", {"worker-a"});
    old_data(story, kept);
    return testing::judged(guarantee::etcd_old_data_kept, story.record).verdict;
  };
  EXPECT_EQ(verdict(true, false), Verdict::pass);
  EXPECT_EQ(verdict(false, false), Verdict::fail);
  EXPECT_EQ(verdict(false, true), Verdict::not_applicable);
}

TEST(WholeInTime, CountsCalmTimeOnly) {
  const auto end = [](MembershipStory& s) { s.event(history::event_kind::phase, "cleanup", Json::object()); };
  const auto verdict = [&](void (*tell)(MembershipStory& story)) {
    MembershipStory story;
    tell(story);
    end(story);
    return testing::judged(guarantee::etcd_whole_in_time, story.record).verdict;
  };
  EXPECT_EQ(verdict([](MembershipStory& s) {
    s.members({"a"});
    s.wait(30s);
    s.members({"a", "b", "c"});
    s.wait(5min);
  }),
            Verdict::pass);
  EXPECT_EQ(verdict([](MembershipStory& s) {
    s.members({"a"});
    s.wait(2min);
    s.members({"a", "b", "c"});
  }),
            Verdict::fail);
  static constexpr auto never_serves = [](MembershipStory& s, const char* phase) {
    s.silence();
    s.event("etcd_pods", "data", {{"pods", {{{"phase", phase}}}}});
    s.wait(4min);
  };
  EXPECT_EQ(verdict([](MembershipStory& s) { never_serves(s, "Running"); }), Verdict::fail);
  EXPECT_EQ(verdict([](MembershipStory& s) { never_serves(s, "Pending"); }), Verdict::pass) << "an image may be missing";
  EXPECT_EQ(verdict([](MembershipStory& s) {
    s.members({"a", "b", "c"});
    s.members({"a", "b"});
    s.wait(2min);
  }),
            Verdict::fail);
  EXPECT_EQ(verdict([](MembershipStory& s) {
    s.members({"a"});
    s.event("etcd_status", "data", {{"paused", true}});
    s.wait(5min);
  }),
            Verdict::pass);
  EXPECT_EQ(verdict([](MembershipStory& s) {
    for (const std::string node : {"a", "b", "c"}) s.event("object", "Node/worker-" + node, {{"worker", true}, {"healthy", true}});
    s.members({"a", "b", "c"});
    s.fault("destroy_machine", {"worker-c"});
    s.event("object", "Node/worker-c", {{"worker", true}, {"healthy", false}});
    s.members({"a", "b"});
    s.wait(5min);
  }),
            Verdict::pass);
}

TEST(MembershipSteps, KnowDeadNodesAndAlarmsOfNobody) {
  const auto verdict = [](bool ready, bool alarm, bool is_operator_frozen = false) {
    MembershipStory story;
    story.members({"a"});
    story.event(history::event_kind::object, "Node/worker-b", {{"healthy", ready}});
    story.members({"a"});
    story.record.events.back().fields["alarm_of_nobody"] = alarm;
    if (is_operator_frozen) {
      story.event(history::event_kind::fault_injected, "frozen", {{"fault_kind", "stop_process"}, {"process", "etcd_operator"}});
    }
    story.wait(1min);
    if (is_operator_frozen) story.healed("frozen");
    story.members({"a", "b?"});
    story.members({"a", "b"});
    return testing::judged(guarantee::etcd_changed_one_by_one, story.record).verdict;
  };
  EXPECT_EQ(verdict(true, false), Verdict::pass);
  EXPECT_EQ(verdict(false, false), Verdict::fail);
  EXPECT_EQ(verdict(true, true), Verdict::fail);
  EXPECT_EQ(verdict(true, true, true), Verdict::pass);
}

TEST(Zones, AreFilledEvenly) {
  const auto verdict = [](const char* zone_of_newest) {
    MembershipStory story;
    story.members({"a"});
    story.members({"a", "b"});
    for (Event& event : story.record.events) {
      event.fields["zones"] = 2;
      for (Json& member : event.fields["members"]) member["zone"] = member["name"] == "a" ? "1" : zone_of_newest;
    }
    return testing::judged(guarantee::etcd_changed_one_by_one, story.record).verdict;
  };
  EXPECT_EQ(verdict("2"), Verdict::pass);
  EXPECT_EQ(verdict("1"), Verdict::fail);
}

TEST(DataAudit, CountsWhatARestoreCost) {
  MembershipStory story;
  const auto operation = [&](const char* name, const char* value, std::int64_t revision, Duration at) {
    history::Operation one;
    one.client = "c";
    one.workload = "etcd-0";
    one.operation = name;
    one.key = "k";
    (one.operation == "get" ? one.observed : one.value) = value;
    if (revision > 0) one.revision = revision;
    one.call = at;
    one.returned = at;
    one.outcome = history::Outcome::ok;
    story.record.operations.push_back(std::move(one));
  };
  operation("put", "1", 9, 100ms);
  operation("put", "2", 11, 600ms);
  operation("put", "3", 12, 900ms);
  story.members({"a", "b", "c"});   // 1 s
  story.silence();                  // 2 s
  story.members({"d"}, "2");        // 3 s
  story.recovery();                 // 4 s, to revision 10
  story.event("etcd_relist", "data", Json::object());
  operation("get", "1", 0, 5s);
  operation("get", "1", 0, 6s);
  const std::vector<RestoreAudit> audits = audit_restores(JudgedRun(story.record));
  ASSERT_EQ(audits.size(), 1u);
  EXPECT_EQ(audits[0].acknowledged, 3u);
  EXPECT_EQ(audits[0].lost.size(), 2u);
  EXPECT_EQ(audits[0].recovery_point, 800ms);
  EXPECT_EQ(audits[0].recovery_time, 1s);
  EXPECT_EQ(audits[0].back_from_the_dead, std::vector<std::string>{"k = 1"});
  EXPECT_EQ(audits[0].watchers_told, 1u);
}

}  // namespace
}  // namespace skidpad::suites::etcd_operator
