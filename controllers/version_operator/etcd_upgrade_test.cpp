// The path of the cluster's own etcd as tables, and walked to its end.
#include "controllers/version_operator/etcd_upgrade.hpp"

#include <gtest/gtest.h>

namespace skidpad::controllers::version_operator {
namespace {

using namespace std::chrono_literals;

EtcdVersion e(const char* text) { return *EtcdVersion::parse(text); }

/// Three members of one release, the second of which leads; a release brings 3.6.6.
ObservedEtcd members_of(const char* version) {
  ObservedEtcd observation;
  observation.now = WallTime(1767225600s);
  observation.goal = e("3.6.6");
  observation.offered = {e("3.5.33"), e("3.6.6")};
  observation.listed = 3;
  for (const char* name : {"etcd-a", "etcd-b", "etcd-c"}) {
    EtcdMember member;
    member.name = name;
    member.image = std::string("registry.k8s.io/etcd:") + version + "-0";
    member.given = member.runs = e(version);
    member.healthy = true;
    member.leader = member.name == "etcd-b";
    member.revision = 100;
    observation.members.push_back(member);
  }
  return observation;
}

/// Does at once what is decided, until nothing is.
std::vector<std::string> walk(ObservedEtcd& observation, EtcdStatus& status) {
  std::vector<std::string> deeds;
  for (int look = 0; look < 50; ++look) {
    observation.now += 1s;
    EtcdDecision decision = decide_etcd(status, observation, 10min);
    status = decision.status;
    const EtcdStep& step = decision.step;
    if (step.deed == EtcdStep::Deed::nothing && status.to.empty()) return deeds;
    if (step.deed == EtcdStep::Deed::nothing || step.deed == EtcdStep::Deed::wait) continue;
    deeds.push_back(std::string(to_text(step.deed)) + " " + step.member.name +
                    (step.image.empty() ? "" : " " + step.image.substr(step.image.find(':') + 1)));
    if (step.deed == EtcdStep::Deed::back_up) observation.backup_taken = observation.now;
    for (EtcdMember& member : observation.members) {
      if (step.deed == EtcdStep::Deed::move_leader) member.leader = member.name == step.other.name;
      if (step.deed != EtcdStep::Deed::replace || member.name != step.member.name) continue;
      member.image = step.image;
      member.given = member.runs = e(step.image.substr(step.image.find(':') + 1, step.image.rfind('-') - step.image.find(':') - 1).c_str());
    }
  }
  deeds.push_back("and never ends");
  return deeds;
}

TEST(EtcdUpgrade, GoesByEachStopOneMemberAtATimeWithTheLeaderLast) {
  ObservedEtcd observation = members_of("3.5.4");
  EtcdStatus status;
  EXPECT_EQ(walk(observation, status),
            (std::vector<std::string>{"back_up etcd-a", "replace etcd-a 3.5.33-0", "replace etcd-c 3.5.33-0", "move_leader etcd-b",
                                      "replace etcd-b 3.5.33-0", "back_up etcd-a", "replace etcd-a 3.6.6-0", "replace etcd-b 3.6.6-0",
                                      "move_leader etcd-c", "replace etcd-c 3.6.6-0"}));
  EXPECT_EQ(status.version, "3.6.6");
}

TEST(EtcdUpgrade, StaysWithTheReason) {
  const struct {
    const char* name;
    std::function<void(ObservedEtcd&)> change;
    const char* message;
  } cases[] = {
      {"no way there", [](auto& s) { s.offered = {e("3.6.6")}; },
       "etcd 3.5.4 cannot go to 3.6.6 by what is offered: 3.6 can only follow 3.5.32 or later"},
      {"a learner", [](auto& s) { s.members[2].learner = true; },
       "etcd stays at 3.5.4: member etcd-c is a learner, and has to be promoted first"},
      {"one that is down", [](auto& s) { s.members[0].healthy = false; }, "etcd stays at 3.5.4: member etcd-a is unwell"},
      {"one that is behind", [](auto& s) { s.members[0].revision = 50; }, "etcd stays at 3.5.4: member etcd-a is behind the others"},
      {"a member that nobody knows", [](auto& s) { s.listed = 4; }, "etcd stays at 3.5.4: 4 members are listed, and 3 have pods"},
      {"an older one wanted", [](auto& s) { s.goal = e("3.4.23"); }, ""},
  };
  for (const auto& each : cases) {
    ObservedEtcd observation = members_of("3.5.4");
    each.change(observation);
    const EtcdDecision decision = decide_etcd(EtcdStatus(), observation, 10min);
    EXPECT_EQ(decision.step.deed, EtcdStep::Deed::nothing) << each.name;
    EXPECT_EQ(decision.status.message, each.message) << each.name;
    EXPECT_EQ(decision.status.to, "") << each.name;
  }
}

TEST(EtcdUpgrade, TakesAMemberBackThatDoesNotComeUp) {
  ObservedEtcd observation = members_of("3.5.33");
  EtcdStatus status = decide_etcd(EtcdStatus(), observation, 10min).status;
  observation.backup_taken = observation.now;
  observation.members[0].image = "registry.k8s.io/etcd:3.6.6-0";
  observation.members[0].given = e("3.6.6");
  observation.members[0].runs.reset();
  observation.members[0].healthy = false;
  EXPECT_EQ(decide_etcd(status, observation, 10min).step.deed, EtcdStep::Deed::wait);
  observation.now += 10min;
  EXPECT_EQ(decide_etcd(status, observation, 10min).step.deed, EtcdStep::Deed::wait) << "the calendar may jump";
  observation.unchanged_for = 10min;
  const EtcdDecision back = decide_etcd(status, observation, 10min);
  EXPECT_EQ(back.step.deed, EtcdStep::Deed::replace);
  EXPECT_EQ(back.step.image, "registry.k8s.io/etcd:3.5.33-0");
  observation.unchanged_for = 1s;
  EXPECT_EQ(decide_etcd(back.status, observation, 10min).step.image, back.step.image) << "a step back that failed is taken again";
  observation.members[1].healthy = false;
  EXPECT_EQ(decide_etcd(back.status, observation, 10min).step.deed, EtcdStep::Deed::wait);
  observation.members[1].healthy = true;
  observation.members[0] = members_of("3.5.33").members[0];
  status = back.status;
  EXPECT_TRUE(walk(observation, status).empty());
  EXPECT_EQ(status.failed, "3.6.6");
  EXPECT_EQ(status.message, "etcd 3.6.6 was taken back, and is not tried again");
}

/// Its first member has been exchanged.
ObservedEtcd one_exchanged(EtcdStatus& status) {
  ObservedEtcd observation = members_of("3.5.33");
  status = decide_etcd(EtcdStatus(), observation, 10min).status;
  observation.backup_taken = observation.now += 1s;
  observation.members[0] = members_of("3.6.6").members[0];
  return observation;
}

TEST(EtcdUpgrade, GoesOnOnlyWhenTheLastMemberHasStayedWell) {
  EtcdStatus status;
  ObservedEtcd observation = one_exchanged(status);
  observation.unchanged_for = 1min;
  const EtcdDecision just_up = decide_etcd(status, observation, 10min, 10s);
  EXPECT_EQ(just_up.step.deed, EtcdStep::Deed::wait);
  observation.now += observation.unchanged_for = 9s;
  EXPECT_EQ(decide_etcd(just_up.status, observation, 10min, 10s).step.deed, EtcdStep::Deed::wait);
  observation.unchanged_for = 10s;
  EXPECT_EQ(decide_etcd(just_up.status, observation, 10min, 10s).step.member.name, "etcd-c");
}

TEST(EtcdUpgrade, BelievesNoLookThatShowsNoQuorum) {
  EtcdStatus status;
  ObservedEtcd observation = one_exchanged(status);
  observation.members[0].healthy = observation.members[2].healthy = false;
  EXPECT_TRUE(observation.is_blind());
  observation.members[2].healthy = true;
  EXPECT_FALSE(observation.is_blind());
  observation.unchanged_for = 10min;
  EXPECT_EQ(decide_etcd(status, observation, 10min).step.deed, EtcdStep::Deed::replace);
}

TEST(EtcdUpgrade, TakesNoBackupFromEarlierInTheSameSecondForItsOwn) {
  ObservedEtcd observation = members_of("3.5.33");
  observation.backup_taken = observation.now + 100ms;
  observation.now += 900ms;
  EXPECT_EQ(decide_etcd(EtcdStatus(), observation, 10min).step.deed, EtcdStep::Deed::back_up);
}

TEST(EtcdUpgrade, SaysSoWhenAnExchangeHasNoEffect) {
  ObservedEtcd observation = members_of("3.5.33");
  const EtcdStatus status = decide_etcd(EtcdStatus(), observation, 10min).status;
  observation.backup_taken = observation.now += 1s;
  EXPECT_EQ(decide_etcd(status, observation, 10min).status.message, "exchanges etcd-a");
  observation.unchanged_for = 10min;
  EXPECT_EQ(decide_etcd(status, observation, 10min).status.message, "exchanges etcd-a, with no progress for 10m0s");
}

}  // namespace
}  // namespace skidpad::controllers::version_operator
