#include "controllers/health_checker/decision.hpp"

#include <gtest/gtest.h>

#include <random>

#include "controllers/health_checker/member_states.hpp"
#include "controllers/health_checker/pace.hpp"

namespace skidpad::controllers::health_checker::decision_test {
namespace {

using namespace std::chrono_literals;
using health::Strategy;

/// Healthy members a, b, ... on hosts of the same names.
struct Scene {
  Scene(int scale, Strategy strategy, int host_count = 3) {
    for (int index = 0; index < host_count; ++index) hosts[std::string(1, char('a' + index))].reports = true;
    service.name = "web";
    service.scale = scale;
    service.spec.strategy = strategy;
    for (int index = 0; index < scale; ++index) {
      const std::string name(1, char('a' + index));
      Subject& subject = service.subjects[name];
      subject.uid = subject.address = subject.instance = name;
      subject.node = std::string(1, char('a' + index % host_count));
      subject.running = true;
      all_say(name, Vote::up);
    }
    step();
  }
  void all_say(const std::string& name, Vote vote, bool failing = false) {
    for (const auto& [host, state] : hosts) service.subjects.at(name).opinions[host] = {vote, failing};
  }
  void restart(const std::string& name, Vote vote) {
    service.subjects.at(name).instance += "+";
    all_say(name, vote);
  }
  /// The member that is being replaced, or else the reason why none is.
  std::string step(Duration later = 1s) {
    Moment moment(now += later);
    update_members(service, hosts, moment);
    decide(service, {hosts, others, 60s}, moment);
    return service.status.replacement ? service.status.replacement->member : service.status.hold.value_or(Remark()).reason;
  }
  /// Only what was saved is left.
  void crash() { service.status = status_of({{"status", to_json(service.status, Json(), now)}}, now); }
  const Member& member(const std::string& name) const { return service.status.members.at(name); }
  const Remark& last_audit() const { return service.status.audit.back().remark; }

  Hosts hosts;
  Service service;
  std::vector<Service> others;
  WallTime now{1'000'000s};
};

TEST(HealthReporters, AreUpToThreeEligibleHostsWithTheOwnAmongThem) {
  Scene scene(5, Strategy::none, 5);
  for (const auto& [name, member] : scene.service.status.members) {
    EXPECT_TRUE(member.reporters.size() == 3 && member.reporters.contains(name));
  }
  scene.hosts["a"].skipped = scene.hosts["b"].cordoned = true;
  scene.hosts["c"].reports = false;
  scene.step();
  EXPECT_EQ(scene.member("a").reporters, (std::map<std::string, Vote>{{"d", Vote::up}, {"e", Vote::up}}));
}

TEST(HealthStates, FollowAnyReportOfUpAndNeverSilence) {
  Scene scene(2, Strategy::none);
  scene.all_say("a", Vote::down);
  scene.service.subjects["a"].opinions["c"].vote = Vote::up;
  scene.step();
  EXPECT_EQ(scene.step(1min), "");
  EXPECT_EQ(scene.service.status.disagreement, "a is up for c, but down for a and b");
  scene.hosts.erase("c");
  EXPECT_EQ(scene.step(), "StrategyNone");
  scene.hosts.clear();
  scene.step(10min);
  EXPECT_EQ(scene.member("a").state, State::unhealthy);
  EXPECT_EQ(scene.member("b").state, State::healthy);
}

TEST(HealthStates, WaitForAReporterWithoutAVerdictButNotForEver) {
  Scene scene(1, Strategy::recreate);
  scene.all_say("a", Vote::down);
  scene.service.subjects["a"].opinions.erase("c");
  EXPECT_EQ(scene.step(), "");
  EXPECT_EQ(scene.step(verdict_time(scene.service.spec)), "a");
}

TEST(HealthStates, DoNotTakeALateFirstReportForAFailure) {
  Scene scene(1, Strategy::recreate);
  scene.restart("a", Vote::init);
  scene.step();
  EXPECT_EQ(scene.step(10min), "");
  scene.all_say("a", Vote::init, true);
  EXPECT_EQ(scene.step(), "a");
}

TEST(HealthDecision, ReplacesOneAtATimeAcrossCrashes) {
  Scene scene(3, Strategy::recreate);
  scene.all_say("a", Vote::down);
  scene.all_say("b", Vote::down);
  EXPECT_EQ(scene.step(), "a");
  EXPECT_EQ(scene.last_audit().message, "removing a (replacement 1): Requested: 3, Created: 3, Unhealthy: 2, Bad: 0, Incomplete: 0");
  scene.crash();
  scene.restart("a", Vote::down);
  EXPECT_EQ(scene.step(), "a");
  EXPECT_EQ(scene.last_audit().message, "creating a (replacement 1): Requested: 3, Created: 3, Unhealthy: 1, Bad: 0, Incomplete: 1");
  scene.crash();
  EXPECT_EQ(scene.step(59s), "a");
  EXPECT_EQ(scene.step(), "b");
}

TEST(HealthDecision, ObeysTheQuorumAfterTheWindowToo) {
  Scene scene(3, Strategy::recreate_on_quorum);
  scene.service.spec.reinitializing_timeout = 120s;
  for (const char* name : {"a", "b", "c"}) scene.restart(name, Vote::down);
  scene.step();
  EXPECT_EQ(scene.step(119s), "");
  EXPECT_EQ(scene.step(), "BelowQuorum");
  scene.all_say("a", Vote::up);
  EXPECT_EQ(scene.step(), "BelowQuorum");
  scene.all_say("b", Vote::up);
  EXPECT_EQ(scene.step(), "c");
  scene.all_say("b", Vote::down);
  scene.step();
  EXPECT_EQ(scene.step(5s), "BelowQuorum");
  EXPECT_EQ(scene.last_audit().reason, "ReplacementCalledOff");
}

TEST(HealthDecision, LeavesAMemberInRecoveryAlone) {
  Scene scene(1, Strategy::recreate);
  scene.service.subjects["a"].recovery = "it is an etcd learner";
  scene.all_say("a", Vote::down);
  scene.step();
  EXPECT_EQ(scene.step(1h), "");
  scene.service.subjects["a"].recovery = "";
  EXPECT_EQ(scene.step(), "a");
}

TEST(HealthDecision, LimitsAStormAndForgetsIt) {
  Scene scene(1, Strategy::recreate);
  const auto flap = [&scene] {
    scene.restart("a", Vote::up);
    scene.step();
    scene.crash();
    scene.all_say("a", Vote::down);
    return scene.step();
  };
  for (int round = 0; round < 5; ++round) EXPECT_EQ(flap(), "a");
  EXPECT_EQ(flap(), "BackOff");
  EXPECT_EQ(scene.step(58s), "BackOff");
  EXPECT_EQ(scene.step(), "a");
  EXPECT_EQ(flap(), "BackOff");
  EXPECT_EQ(scene.step(10min), "a");
  EXPECT_EQ(flap(), "a");
}

TEST(HealthCredits, RunOutAfterAThousandInTwoMinutes) {
  Credits credits;
  for (int count = 0; count < 1000; ++count) ASSERT_EQ(credits.spend(runtime::Instant(1s)), 0s);
  EXPECT_GT(credits.spend(runtime::Instant(120s)), 0s);
  EXPECT_EQ(credits.spend(runtime::Instant(121s)), 0s);
}

TEST(HealthDecision, DeletesAPodOnlyFromALostHost) {
  Scene scene(3, Strategy::recreate_on_quorum);
  scene.hosts["a"].reports = false;
  scene.all_say("a", Vote::down);
  EXPECT_EQ(scene.step(), "AgentSilent");
  scene.hosts["a"].state = HostState::reconnecting;
  EXPECT_EQ(scene.step(), "CannotRecreate");
  scene.service.subjects["a"].movable = scene.service.spec.retain_ip = scene.hosts["a"].ready = true;
  EXPECT_EQ(scene.step(), "CannotRetainIP");
  scene.hosts["a"].ready = false;
  ASSERT_EQ(scene.step(), "a");
  EXPECT_EQ(scene.service.status.replacement->method, Method::delete_pod);
}

TEST(HealthDecision, KeepsAReadyPodOfAReadyNodeWhoseAgentIsDead) {
  for (const bool node_fails : {true, false}) {
    Scene scene(3, Strategy::recreate);
    Host& host = scene.hosts["a"];
    Subject& pod = scene.service.subjects["a"];
    host.reports = false;
    host.state = HostState::disconnected;
    host.ready = pod.ready = pod.movable = true;
    scene.all_say("a", Vote::down);
    scene.step();
    EXPECT_EQ(scene.step(1h), "AgentSilent");
    (node_fails ? host.ready : pod.ready) = false;
    EXPECT_EQ(scene.step(), "a");
  }
}

TEST(HealthDecision, AsksAHostThatIsBackBeforeItActs) {
  Scene scene(1, Strategy::recreate);
  scene.hosts["a"].reports = false;
  scene.all_say("a", Vote::down);
  scene.service.subjects["a"].opinions.erase("a");
  EXPECT_EQ(scene.step(), "AgentSilent");
  scene.hosts["a"].reports = true;
  EXPECT_EQ(scene.step(), "Confirming");
  scene.all_say("a", Vote::down);
  EXPECT_EQ(scene.step(), "a");
}

TEST(HealthDecision, GivesEveryCheckOfAMemberASay) {
  Scene scene(3, Strategy::recreate), other(3, Strategy::recreate_on_quorum);
  other.service.name = "other";
  scene.all_say("a", Vote::down);
  const auto step_both = [&] {
    other.step();
    scene.others = {other.service};
    return scene.step();
  };
  other.all_say("b", Vote::down);
  EXPECT_EQ(step_both(), "BelowQuorum");  // for the other check, a is healthy and needed
  other.service.spec.quorum = 1;
  EXPECT_EQ(step_both(), "OneAtATime");
  other.restart("b", Vote::up);
  ASSERT_EQ(step_both(), "a");
  EXPECT_EQ(rivals_of(scene.service, {scene.hosts, scene.others, 60s}), std::set<std::string>{"other"});
}

// Goal: no order stands while fewer than a quorum of the others truly work, or while the last successor still starts (H10).
// Method: members break at random, also in one step and during a replacement, and their verdicts follow at different times.
TEST(HealthDecision, NeverActsBelowTheQuorumInTenThousandSeeds) {
  const Scene starts[] = {Scene(3, Strategy::recreate_on_quorum, 1), Scene(5, Strategy::recreate_on_quorum, 1)};
  int ended = 0, held = 0;
  for (unsigned seed = 1; seed <= 10'000; ++seed) {
    std::minstd_rand random(seed * 2654435761U);
    Scene scene = starts[seed % 2];
    std::set<std::string> broken, starting;
    for (int round = 0; round < 5; ++round) {
      for (const auto& [name, subject] : scene.service.subjects) {
        if (random() % (broken.contains(name) ? 2 : 5) != 0) continue;
        const bool has_started = starting.erase(name) > 0;
        if (has_started) broken.erase(name);
        else broken.insert(name);
        scene.all_say(name, has_started || random() % 3 == 0 ? Vote::up : Vote::down, !has_started);
      }
      if (random() % 200 == 0) scene.crash();
      if (scene.step() == "BelowQuorum") ++held;
      const auto& open = scene.service.status.replacement;
      if (!open || open->step != Replacement::Step::removing) continue;
      ASSERT_TRUE(broken.contains(open->member) && starting.empty()) << "seed " << seed;
      ASSERT_GT(scene.service.scale - std::ssize(broken), scene.service.scale / 2) << "seed " << seed;
      if (random() % 3 == 0) continue;  // the agent is slow
      scene.restart(open->member, Vote::init);
      starting.insert(open->member);
      ++ended;
    }
  }
  EXPECT_GT(ended, 3000);
  EXPECT_GT(held, 3000);
}

TEST(HealthStatus, OfTheMostMembersFitsIntoEtcd) {
  const std::string host = "ip-10-100-100-100.eu-central-1.compute.internal";
  const Member member{std::string(36, 'u'), host,
                      std::string(77, 'i'), State::reinitializing,
                      WallTime(),           {{host + "1", Vote::down}, {host + "2", Vote::down}, {host + "3", Vote::init}},
                      WallTime(),           "",
                      std::string(80, 's')};
  Status status;
  for (std::size_t index = 0; index < members_max; ++index) status.members[std::string(59, 'n') + std::to_string(index)] = member;
  EXPECT_LT(to_json(status, Json(), WallTime()).dump().size(), 1'400'000U);
}

}  // namespace
}  // namespace skidpad::controllers::health_checker::decision_test
