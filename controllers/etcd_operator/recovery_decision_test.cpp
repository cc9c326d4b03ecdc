// Each step of a recovery, from what is seen: a table for each phase.
#include <gtest/gtest.h>

#include "controllers/etcd_operator/recovery_decision.hpp"

namespace skidpad::controllers::etcd_operator {
namespace {

using Phase = Recovery::Phase;

/// Member "a" is to go on from its own data; "b" has gone the way of all others. Both still have their pods.
struct Scene {
  Observation seen;

  explicit Scene(Phase phase) {
    Recovery recovery;
    recovery.id = "r1";
    recovery.phase = phase;
    recovery.member = "a";
    seen.status.recovery = recovery;
    for (const char* name : {"a", "b"}) {
      MemberRecord record;
      record.name = name;
      record.address = std::string("address of ") + name;
      seen.status.members.push_back(record);
      ObservedMember observation;
      observation.name = name;
      observation.recorded = true;
      seen.observation.members.push_back(observation);
      set_pod(name, PodState::running);
    }
    ObservedHost spare;
    spare.name = "spare";
    seen.observation.hosts.push_back(spare);
  }
  ObservedPod& pod(const std::string& name) { return seen.pods.at(name); }
  ObservedMember& member(const std::string& name) { return const_cast<ObservedMember&>(*seen.member(name)); }
  void set_pod(const std::string& name, PodState state) {
    member(name).pod = state;
    if (state == PodState::none) seen.pods.erase(name);
    else seen.pods[name].state = state;
  }
  void lose_host(const std::string& name) { member(name).host_exists = pod(name).host_exists = false; }
  void answer(const std::string& name, bool linearizable) {
    MemberAnswer answer;
    answer.answers = true;
    answer.linearizable = linearizable;
    seen.answers["address of " + name] = answer;
  }
  void forget(const std::string& name) {
    std::erase_if(seen.status.members, [&](const MemberRecord& record) { return record.name == name; });
  }
};

struct StepCase {
  const char* name;
  Phase phase;
  std::function<void(Scene& s)> change;
  RecoveryStep::Verb step;
  const char* member = "";
};

TEST(EtcdRecovery, TakesOneStepAfterTheOther) {
  using Step = RecoveryStep::Verb;
  const StepCase cases[] = {
      {"clients may have gone on", Phase::started, [](Scene&) {}, Step::note_revision},

      {"the old cluster runs", Phase::shutdown, [](Scene&) {}, Step::stop_members},
      {"it is ending", Phase::shutdown,
       [](Scene& s) {
    for (const char* name : {"a", "b"}) s.set_pod(name, PodState::terminating);
  }, Step::wait},
      {"one cannot end, for its host is gone", Phase::shutdown,
       [](Scene& s) {
    for (const char* name : {"a", "b"}) s.set_pod(name, PodState::terminating);
    s.lose_host("b");
  }, Step::stop_members},
      {"it has ended", Phase::shutdown, [](Scene& s) { s.seen.pods.clear(); }, Step::forget_members},

      {"the survivor has no pod", Phase::restore, [](Scene& s) { s.set_pod("a", PodState::none); }, Step::begin_cluster, "a"},
      {"its pod has failed", Phase::restore, [](Scene& s) { s.set_pod("a", PodState::failed); }, Step::delete_pod, "a"},
      {"it is silent", Phase::restore, [](Scene&) {}, Step::wait, "a"},
      {"it answers, but not for a quorum", Phase::restore, [](Scene& s) { s.answer("a", false); }, Step::wait, "a"},
      {"it serves", Phase::restore, [](Scene& s) { s.answer("a", true); }, Step::take_identity, "a"},
      {"its host is gone, too", Phase::restore,
       [](Scene& s) {
    s.lose_host("a");
    s.answer("a", true);
  }, Step::forget_survivor, "a"},
      {"or its disk", Phase::restore, [](Scene& s) { s.member("a").data_lost = true; }, Step::forget_survivor, "a"},
      {"nobody is left to go on", Phase::restore, [](Scene& s) { s.forget("a"); }, Step::give_up},
      {"but a backup is", Phase::restore,
       [](Scene& s) {
    s.forget("a");
    s.seen.status.recovery->from_backup = true;
  }, Step::choose_host},
      {"and no host for it", Phase::restore,
       [](Scene& s) {
    s.forget("a");
    s.seen.status.recovery->from_backup = true;
    s.seen.observation.hosts.clear();
  }, Step::wait},

      {"the revision is raised before clients come", Phase::bump, [](Scene&) {}, Step::raise_revision, "a"},
      {"of nobody", Phase::bump, [](Scene& s) { s.forget("a"); }, Step::fail},

      {"it runs with the flags of the recovery", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "forced";
    s.answer("a", true);
  }, Step::delete_pod, "a"},
      {"it is ending", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "forced";
    s.set_pod("a", PodState::terminating);
  }, Step::wait, "a"},
      {"it has ended", Phase::restart, [](Scene& s) { s.set_pod("a", PodState::none); }, Step::start_normally, "a"},
      {"it comes up", Phase::restart, [](Scene& s) { s.pod("a").start = "normal"; }, Step::wait, "a"},
      {"it serves its clients", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "normal";
    s.answer("a", true);
  }, Step::finish, "a"},
      {"its pod has failed", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "normal";
    s.set_pod("a", PodState::failed);
  }, Step::delete_pod, "a"},
      {"its host is gone", Phase::restart, [](Scene& s) { s.lose_host("a"); }, Step::forget_survivor, "a"},
      {"its disk is gone", Phase::restart, [](Scene& s) { s.member("a").data_lost = true; }, Step::forget_survivor, "a"},
      {"it serves the backup as it was", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "normal";
    s.answer("a", true);
    s.seen.status.recovery->from_backup = true;
    s.seen.status.recovery->source["raiseTo"] = 1000;
  }, Step::forget_survivor, "a"},
      {"it has restored the backup once more", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "restored";
    s.answer("a", true);
    s.seen.status.recovery->from_backup = true;
    s.seen.status.recovery->source["raiseTo"] = 1000;
  }, Step::forget_survivor, "a"},
      {"it may be restoring the backup once more", Phase::restart,
       [](Scene& s) {
    s.pod("a").start = "restored";
    s.seen.status.recovery->from_backup = true;
  }, Step::wait, "a"},
      {"nobody is remembered", Phase::restart, [](Scene& s) { s.forget("a"); }, Step::fail},
  };
  for (const StepCase& each : cases) {
    Scene scene(each.phase);
    each.change(scene);
    const RecoveryStep step = next_recovery_step(scene.seen);
    EXPECT_EQ(static_cast<int>(step.verb), static_cast<int>(each.step)) << each.name;
    EXPECT_EQ(step.member, each.member) << each.name;
    EXPECT_EQ(step.host.name, each.step == Step::choose_host ? "spare" : "") << each.name;
  }
}

}  // namespace
}  // namespace skidpad::controllers::etcd_operator
