#include "harness/explore/beyond_repair.hpp"

#include <gtest/gtest.h>

#include "harness/check/testing/story.hpp"
#include "harness/history/etcd_events.hpp"
#include "harness/suites/etcd_operator/events.hpp"

namespace skidpad::explore {
namespace {

struct Outage {
  const char* away = "b";  ///< the node without power, just before the member on a loses its disk
  int voters = 2;
  bool may_recover = false;
  const char* broken = "steady_state_after";
};

bool is_excused(const Outage& outage) {
  check::testing::Story story;
  story.event(history::event_kind::fault_injected, "away", {{"fault_kind", "power_off"}, {"targets", {outage.away}}});
  story.event(history::EtcdMembers::kind, "data",
              {{"serves", true}, {"members", Json::array({{{"node", "b"}, {"voter", true}, {"healthy", false}}})}});
  story.event(history::event_kind::fault_injected, "loss", {{"fault_kind", "reinstall_machine"}, {"targets", {"a"}}});
  story.event(history::EtcdMembers::kind, "data", {{"serves", false}});
  story.event(suites::etcd_operator::ClusterStatus::kind, "data", {{"voters", outage.voters}, {"may_recover", outage.may_recover}});
  check::Judgement judgement;
  judgement.guarantees.emplace_back().name = outage.broken;
  judgement.guarantees.back().verdict = check::Verdict::fail;
  return !why_beyond_repair(story.record, judgement).empty();
}

TEST(BeyondRepair, IsOnlyAQuorumThatTwoFaultsDestroyedAndNobodyMayBringBack) {
  EXPECT_TRUE(is_excused({}));
  EXPECT_FALSE(is_excused({.away = "without a member"}));
  EXPECT_FALSE(is_excused({.voters = 3}));
  EXPECT_FALSE(is_excused({.may_recover = true}));
  EXPECT_FALSE(is_excused({.broken = "no_healthy_voter_removed"}));
}

bool is_excused_by_fuse(std::initializer_list<const char*> destroyed, bool is_hindered, const char* last_word) {
  check::testing::Story story;
  story.record.header.expectations.unhealthy_nodes_max = 1;
  for (const char* worker : destroyed) {
    story.event(history::event_kind::object, std::string("Node/") + worker, {{"worker", true}});
    story.event(history::event_kind::fault_injected, worker, {{"fault_kind", "destroy_machine"}, {"targets", {worker}}});
  }
  if (is_hindered) {
    story.event(history::event_kind::fault_injected, "calls", {{"fault_kind", "disturb_calls"}, {"targets", {"control-plane-1"}}});
  }
  story.event(history::event_kind::remediation, "a", {{"state", last_word}});
  return !why_beyond_repair(story.record, {}).empty();
}

TEST(BeyondRepair, AreLossesThatAddUpToTheFuseWhileTheHealerIsHindered) {
  EXPECT_TRUE(is_excused_by_fuse({"a", "b"}, true, "restricted"));
  EXPECT_FALSE(is_excused_by_fuse({"a"}, true, "restricted"));
  EXPECT_FALSE(is_excused_by_fuse({"a", "b"}, false, "restricted"));
  EXPECT_FALSE(is_excused_by_fuse({"a", "b"}, true, "failed"));
}

TEST(BeyondRepair, IsAReplacementThatStaysPaused) {
  for (const std::string last_request : {"leave_alone", ""}) {
    check::testing::Story story;
    story.event(history::event_kind::fault_injected, "calls", {{"fault_kind", "disturb_calls"}, {"targets", {"control-plane-1"}}});
    story.event(history::event_kind::remediation, "a", {{"state", "started"}});
    story.event(history::event_kind::object, "Node/a", {{"wish", "leave_alone"}});
    story.event(history::event_kind::object, "Node/a", {{"wish", last_request}});
    EXPECT_EQ(why_beyond_repair(story.record, {}).empty(), last_request.empty());
  }
}

TEST(BeyondRepair, IsAWorkerThatWasGivenUpAfterAllTriesWithoutMachines) {
  for (const int tries : {5, 2}) {
    check::testing::Story story;
    story.event(history::event_kind::fault_injected, "none", {{"fault_kind", "no_new_machines"}});
    for (int count = 0; count < tries; ++count) story.event(history::event_kind::remediation, "a", {{"state", "failed"}});
    story.event(history::event_kind::remediation, "a", {{"state", "failed"}, {"reason", "Given up: a"}});
    story.event(history::event_kind::fault_healed, "none", Json::object());
    EXPECT_EQ(why_beyond_repair(story.record, {}).empty(), tries < 5);
  }
}

TEST(BeyondRepair, CountsReplacementsThatWereDestroyedAmongThoseTries) {
  for (const std::string destroyed : {"a-r1", "a"}) {
    check::testing::Story story;
    story.event(history::event_kind::fault_injected, "none", {{"fault_kind", "no_new_machines"}});
    for (int count = 0; count < 4; ++count) story.event(history::event_kind::remediation, "a", {{"state", "failed"}});
    story.event(history::event_kind::fault_injected, "loss", {{"fault_kind", "destroy_machine"}, {"targets", {destroyed}}});
    story.event(history::event_kind::remediation, "a", {{"state", "failed"}, {"reason", "Given up: a"}});
    story.event(history::event_kind::fault_healed, "none", Json::object());
    EXPECT_EQ(why_beyond_repair(story.record, {}).empty(), destroyed == "a");
  }
}

TEST(BeyondRepair, IsAnUpgradeThatWasHaltedWhileAProgramWasFrozen) {
  for (const bool is_frozen : {true, false}) {
    check::testing::Story story;
    const auto thaw = [&] { story.event(history::event_kind::fault_healed, "frozen", Json::object()); };
    story.event(history::event_kind::fault_injected, "frozen", {{"fault_kind", "stop_process"}, {"process", "version_operator"}});
    if (!is_frozen) thaw();
    story.event("cluster_version", "version", {{"halted", true}});
    if (is_frozen) thaw();
    EXPECT_EQ(why_beyond_repair(story.record, {}).empty(), !is_frozen);
  }
}

TEST(BeyondRepair, IsAnUpgradeThatWasHaltedWhileProgramsMayStillBackOff) {
  for (const int seconds_later : {30, 120}) {
    check::testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.event(history::event_kind::fault_injected, "off", {{"fault_kind", "power_off"}, {"targets", {"control-plane-1"}}});
    story.wait(std::chrono::seconds(90));
    story.event(history::event_kind::fault_healed, "off", Json::object());
    story.wait(std::chrono::seconds(seconds_later));
    story.event("cluster_version", "version", {{"halted", true}});
    EXPECT_EQ(why_beyond_repair(story.record, {}).empty(), seconds_later > 90);
  }
}

bool is_excused_by_wiping(const std::vector<std::string>& wiped, bool has_backups) {
  check::testing::Story story;
  if (has_backups) story.event(suites::etcd_operator::Backups::kind, "data", Json::object());
  const Json members = Json::array({{{"node", "a"}, {"voter", true}}, {{"node", "b"}, {"voter", true}}, {{"node", "c"}, {"voter", false}}});
  story.event(history::EtcdMembers::kind, "data", {{"serves", true}, {"members", members}});
  for (const std::string& node : wiped) {
    story.event(history::event_kind::fault_injected, node, {{"fault_kind", "reinstall_machine"}, {"targets", {node}}});
  }
  return !why_beyond_repair(story.record, {}).empty();
}

TEST(BeyondRepair, IsTheLossOfEveryVotersDataWithoutABackup) {
  EXPECT_TRUE(is_excused_by_wiping({"a", "b"}, false));
  EXPECT_FALSE(is_excused_by_wiping({"a", "c"}, false));
  EXPECT_FALSE(is_excused_by_wiping({"a", "b"}, true));
}

TEST(BeyondRepair, IsTheLastHostOfTheDataThatIsAwayUntilItIsReplaced) {
  check::testing::Story story;
  story.event(history::EtcdMembers::kind, "data", {{"serves", true}, {"members", Json::array({{{"node", "a"}, {"voter", true}}})}});
  story.event(history::event_kind::fault_injected, "away", {{"fault_kind", "power_off"}, {"targets", {"a"}}});
  EXPECT_EQ(why_beyond_repair(story.record, {}), "");
  story.event(history::event_kind::remediation, "a", {{"state", "started"}});
  EXPECT_NE(why_beyond_repair(story.record, {}), "");
}

bool is_excused_by_zone(std::chrono::seconds apart, const char* zone_of_third, bool is_third_well = true, const char* hit = "b") {
  check::testing::Story story;
  story.record.header.timers = history::kubernetes();
  story.event(history::event_kind::object, "Node/c", {{"zone", zone_of_third}, {"healthy", is_third_well}});
  story.event(history::event_kind::fault_injected, "cut", {{"fault_kind", "power_off"}, {"targets", {"a", hit, "c"}}});
  story.event(history::event_kind::object, "Node/a", {{"zone", "east"}, {"healthy", false}});
  story.wait(apart);
  story.event(history::event_kind::object, "Node/b", {{"zone", "east"}, {"healthy", false}});
  return !why_beyond_repair(story.record, check::Judgement()).empty();
}

TEST(BeyondRepair, IsAZoneOnlyIfAllOfItFellSilentAtOnce) {
  EXPECT_TRUE(is_excused_by_zone(std::chrono::seconds(45), "west"));
  EXPECT_FALSE(is_excused_by_zone(std::chrono::seconds(60), "west"));
  EXPECT_FALSE(is_excused_by_zone(std::chrono::seconds(45), "east"));
  EXPECT_FALSE(is_excused_by_zone(std::chrono::seconds(45), "west", false));
  EXPECT_FALSE(is_excused_by_zone(std::chrono::seconds(45), "west", true, "another"));
}

}  // namespace
}  // namespace skidpad::explore
