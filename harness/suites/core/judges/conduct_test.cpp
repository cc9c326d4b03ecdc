// Quorum and settling, each with a good history and the smallest bad one.
#include <gtest/gtest.h>

#include "harness/check/testing/sample_run.hpp"
#include "harness/check/testing/story.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/recorder.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

using history::Recorder;

history::RunRecord record_of(const std::function<void(Recorder&)>& story) {
  history::MemorySink history_sink, trace_sink, metrics_sink;
  Recorder recorder(history_sink, trace_sink, metrics_sink);
  story(recorder);
  history::Header header = history::decode_run(sample_run(), "sample").header;
  return history::decode_run({history::encode(header), history_sink.text(), trace_sink.text(), metrics_sink.text()}, "told");
}

history::FaultInterval fault(const char* id, const char* kind, std::vector<std::string> targets, const char* process = "") {
  history::FaultInterval interval;
  interval.id = id;
  interval.kind = kind;
  interval.process = process;
  interval.effects = history::effects_of_kind(kind, process);
  interval.targets = std::move(targets);
  return interval;
}

/// Of a kind that no judge has heard of.
history::FaultInterval invented(history::Effects effects) {
  history::FaultInterval interval = fault("f", "eat_etcd", {"n1", "n2"});
  interval.effects = effects;
  return interval;
}

// --- quorum ---

struct QuorumCase {
  const char* name;
  Verdict verdict;
  std::function<void(Recorder&)> story;
};

void whole(Recorder& recorder) {
  recorder.level(1s, "etcd", 1, 3);  // still starting
  recorder.level(2s, "etcd", 3, 3);
}

void leaderless_after_late_restart(Recorder& recorder, runtime::Duration length) {
  whole(recorder);
  recorder.fault_injected(4s, fault("f", "kill_process", {"n1"}, "etcd"));
  recorder.level(5s, "etcd", 2, 3);
  recorder.fault_healed(6s, "f");
  recorder.level(80s, "etcd", 0, 3);
  recorder.level(80s + length, "etcd", 3, 3);
}

const QuorumCase quorum_cases[] = {
    {"not watched", Verdict::not_applicable, [](Recorder& recorder) { recorder.level(1s, "api", 0, 3); }},
    {"never whole", Verdict::unknown, [](Recorder& recorder) { recorder.level(1s, "etcd", 2, 3); }},
    {"whole all along", Verdict::pass, whole},
    {"one member away, quorum kept", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.level(5s, "etcd", 2, 3);
     }},
    {"two away and no fault", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.level(5s, "etcd", 1, 3);
     }},
    {"one killed by a fault, another lost besides", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "kill_process", {"n1"}, "etcd"));
       recorder.level(5s, "etcd", 0, 3);
     }},
    {"one that is restarted late may begin an election", Verdict::pass, [](Recorder& recorder) { leaderless_after_late_restart(recorder, 500ms); }},
    {"no election takes that long", Verdict::fail, [](Recorder& recorder) { leaderless_after_late_restart(recorder, 40s); }},
    {"two killed by faults, and the third alone has no leader", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "kill_process", {"n1", "n2"}, "etcd"));
       recorder.level(5s, "etcd", 0, 3);
       recorder.level(9s, "etcd", 3, 3);
     }},
    {"whole after that fault, then below once more", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "kill_process", {"n1", "n2"}, "etcd"));
       recorder.level(5s, "etcd", 0, 3);
       recorder.level(9s, "etcd", 3, 3);
       recorder.level(12s, "etcd", 1, 3);
     }},
    {"a fault that lasts may strike again", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "stop_process", {"n1", "n2"}, "etcd"));
       recorder.level(5s, "etcd", 0, 3);
       recorder.level(9s, "etcd", 3, 3);
       recorder.level(12s, "etcd", 1, 3);
       recorder.fault_healed(20s, "f");
     }},
    {"two nodes lost that are no workers", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "power_off", {"n1", "n2"}));
       recorder.level(5s, "etcd", 1, 3);
     }},
    {"a worker lost does not excuse two members", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "power_off", {"worker-2"}));
       recorder.level(5s, "etcd", 1, 3);
     }},
    {"two kubelets killed harm no member", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.fault_injected(4s, fault("f", "kill_process", {"n1", "n2"}, "kubelet"));
       recorder.level(5s, "etcd", 1, 3);
     }},
    {"nodes with recorded members, powered off", Verdict::pass,
     [](Recorder& recorder) {
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(2s, std::string("Pod/kube-system/etcd-") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, fault("f", "power_off", {"n1", "n2"}));
       for (const char* node : {"n1", "n2"}) recorder.object(5s, std::string("Pod/kube-system/etcd-") + node, "modified", "etcd", false, {{"node", node}});
       recorder.fault_healed(40s, "f");
       for (const char* node : {"n1", "n2"}) recorder.object(41s, std::string("Pod/kube-system/etcd-") + node, "modified", "etcd", true, {{"node", node}});
     }},
    {"nodes with recorded members, but others were powered off", Verdict::fail,
     [](Recorder& recorder) {
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(2s, std::string("Pod/kube-system/etcd-") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, fault("f", "power_off", {"w1", "w2"}));
       for (const char* node : {"n1", "n2"}) recorder.object(5s, std::string("Pod/kube-system/etcd-") + node, "deleted", "etcd", false, {{"node", node}});
     }},
    {"nodes with recorded members, hit by a fault of an unknown kind", Verdict::pass,
     [](Recorder& recorder) {
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(2s, std::string("Pod/kube-system/etcd-") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, invented({history::Effect::member_hit}));
       for (const char* node : {"n1", "n2"}) recorder.object(5s, std::string("Pod/kube-system/etcd-") + node, "modified", "etcd", false, {{"node", node}});
       recorder.fault_healed(40s, "f");
       for (const char* node : {"n1", "n2"}) recorder.object(41s, std::string("Pod/kube-system/etcd-") + node, "modified", "etcd", true, {{"node", node}});
     }},
    {"one slow member, and for a moment no leader", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(3s, std::string("EtcdMember/") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, fault("f", "packet_delay", {"n1"}));
       recorder.fault_healed(5s, "f");
       recorder.level(6s, "etcd", 1, 3);
       recorder.level(7s, "etcd", 3, 3);
     }},
    {"a slow member, and long after it most of them away", Verdict::fail,
     [](Recorder& recorder) {
       whole(recorder);
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(3s, std::string("EtcdMember/") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, fault("f", "packet_delay", {"n1"}));
       recorder.fault_healed(5s, "f");
       recorder.level(60s, "etcd", 1, 3);
     }},
    {"the same, and the fault has no effect on members", Verdict::fail,
     [](Recorder& recorder) {
       for (const char* node : {"n1", "n2", "n3"}) recorder.object(2s, std::string("Pod/kube-system/etcd-") + node, "added", "etcd", true, {{"node", node}});
       recorder.fault_injected(4s, invented({}));
       for (const char* node : {"n1", "n2"}) recorder.object(5s, std::string("Pod/kube-system/etcd-") + node, "modified", "etcd", false, {{"node", node}});
     }},
    {"what cleanup takes down is no fault of ours", Verdict::pass,
     [](Recorder& recorder) {
       whole(recorder);
       recorder.phase(5s, "cleanup");
       recorder.level(6s, "etcd", 0, 3);
     }},
};

TEST(Quorum, IsJudgedAsItsHeaderSays) {
  for (const QuorumCase& one : quorum_cases) {
    history::RunRecord record = record_of(one.story);
    record.events.push_back({.time = record.events.back().time + 1min, .kind = "phase", .subject = "cleanup"});
    const Guarantee result = testing::judged(guarantee::never_below_quorum, record);
    EXPECT_EQ(result.verdict, one.verdict) << one.name << ": " << result.reason;
  }
}

TEST(Quorum, IsOwedBesideOneSlowDisk) {
  const auto verdict = [](std::vector<std::string> slowed, Duration without_quorum) {
    testing::Story story;
    story.record.header.timers = history::kubernetes();
    story.level("etcd", 3);
    story.inject("slow_disk", slowed);
    story.level("etcd", 0);
    story.wait(without_quorum);
    story.level("etcd", 3);
    story.heal("slow_disk");
    story.end();
    return testing::judged(guarantee::never_below_quorum, story.record).verdict;
  };
  EXPECT_EQ(verdict({"n1"}, 2s), Verdict::pass) << "an election";
  EXPECT_EQ(verdict({"n1"}, 60s), Verdict::fail);
  EXPECT_EQ(verdict({"n1", "n2"}, 60s), Verdict::unknown);
}

TEST(FaultOfAnUnknownKind, IsJudgedByItsRecordedEffects) {
  const auto judged = [](history::Effects effects) {
    return judge(record_of([&](Recorder& recorder) {
      recorder.object(1s, "Node/n1", "added", "nodes", true, {});
      recorder.fault_injected(4s, invented(effects));
      recorder.object(5s, "Node/n1", "modified", "nodes", false, {});
    }));
  };
  EXPECT_TRUE(judged({history::Effect::node_silent}).floor);
  EXPECT_FALSE(judged({}).floor);
}

// --- settling ---

void recovered(Recorder& recorder) {
  recorder.object(1s, "Node/w1", "added", "nodes", true);
  recorder.object(1s, "Node/w2", "added", "nodes", true);
  recorder.object(1s, "Pod/default/web-1", "added", "workload", true);
  recorder.object(1s, "Pod/default/web-2", "added", "workload", false);
  recorder.event(1s, history::event_kind::object, "Lease/kube-system/node-healer", {{"change", "added"}, {"layer", "controllers"}, {"holder", "a"}});
  recorder.fault_injected(2s, fault("f", "power_off", {"w2"}));
  recorder.object(3s, "Node/w2", "modified", "nodes", false);
  recorder.steady_state(4s, "after", false);
  recorder.remediation(5s, "w2", "started", "");
  recorder.object(6s, "Node/w3", "added", "nodes", true);
  recorder.object(6s, "Node/w2", "deleted", "nodes", false);
  recorder.steady_state(10s, "after", true);
  recorder.remediation(10s + 1ms, "w2", "finished", "");
}

Guarantee settled(const std::function<void(Recorder&)>& then) {
  const history::RunRecord record = record_of([&then](Recorder& recorder) {
    recovered(recorder);
    then(recorder);
    recorder.phase(40s, "cleanup");
    recorder.object(41s, "Node/w1", "deleted", "nodes", false);
  });
  return testing::judged(guarantee::controllers_settle, record);
}

TEST(Settling, PassesWhenNothingMoves) {
  const Guarantee still = settled([](Recorder&) {});
  EXPECT_EQ(still.verdict, Verdict::pass) << still.reason;
  const Guarantee tidied = settled([](Recorder& recorder) {
    recorder.object(20s, "Pod/default/web-2", "deleted", "workload", false);
    recorder.object(21s, "Node/w1", "modified", "nodes", true);
    recorder.event(22s, history::event_kind::object, "Lease/kube-system/node-healer", {{"change", "modified"}, {"layer", "controllers"}, {"holder", "a"}});
    recorder.remediation(23s, "w1", "restricted", "");
  });
  EXPECT_EQ(tidied.verdict, Verdict::pass) << (tidied.evidence.empty() ? "" : tidied.evidence.front());
}

TEST(Settling, SeesEachKindOfUnrest) {
  const struct {
    const char* name;
    std::function<void(Recorder&)> then;
  } cases[] = {
      {"another remediation", [](Recorder& recorder) { recorder.remediation(20s, "w1", "started", ""); }},
      {"a failed one", [](Recorder& recorder) { recorder.remediation(20s, "w1", "failed", ""); }},
      {"a node flaps", [](Recorder& recorder) { recorder.object(20s, "Node/w1", "modified", "nodes", false); }},
      {"a node goes", [](Recorder& recorder) { recorder.object(20s, "Node/w3", "deleted", "nodes", false); }},
      {"a node too many", [](Recorder& recorder) { recorder.object(20s, "Node/w4", "added", "nodes", true); }},
      {"a pod turns unhealthy", [](Recorder& recorder) { recorder.object(20s, "Pod/default/web-1", "modified", "workload", false); }},
      {"a healthy pod is deleted", [](Recorder& recorder) { recorder.object(20s, "Pod/default/web-1", "deleted", "workload", false); }},
      {"a pod is created", [](Recorder& recorder) { recorder.object(20s, "Pod/default/web-9", "added", "workload", false); }},
      {"a lease changes hands", [](Recorder& recorder) {
         recorder.event(20s, history::event_kind::object, "Lease/kube-system/node-healer", {{"change", "modified"}, {"layer", "controllers"}, {"holder", "b"}});
       }}};
  for (const auto& one : cases) {
    const Guarantee result = settled(one.then);
    EXPECT_EQ(result.verdict, Verdict::fail) << one.name;
    EXPECT_EQ(result.evidence.size(), 1U) << one.name;
  }
}

TEST(Settling, CannotTellFromAGlanceAndFailsWithoutAnEnd) {
  const history::RunRecord glance = record_of([](Recorder& recorder) {
    recovered(recorder);
    recorder.phase(14s, "cleanup");  // 4 s, of the 30 s that it takes
  });
  EXPECT_EQ(testing::judged(guarantee::controllers_settle, glance).verdict, Verdict::unknown);
  const history::RunRecord never = record_of([](Recorder& recorder) {
    recovered(recorder);
    recorder.steady_state(12s, "after", false);
    recorder.phase(40s, "cleanup");
  });
  EXPECT_EQ(testing::judged(guarantee::controllers_settle, never).verdict, Verdict::fail);
}

TEST(Settling, IsJudgedWithoutFaultsToo) {
  for (const bool calm : {true, false}) {
    const history::RunRecord record = record_of([calm](Recorder& recorder) {
      recorder.object(1s, "Node/w1", "added", "nodes", true);
      recorder.steady_state(2s, "before", true);
      if (!calm) recorder.object(5s, "Node/w1", "modified", "nodes", false);
      recorder.phase(40s, "cleanup");
    });
    EXPECT_EQ(testing::judged(guarantee::controllers_settle, record).verdict, calm ? Verdict::pass : Verdict::fail);
  }
}

TEST(Conduct, IsJudgedOnlyWhenAskedForAndThenInTheWholeRun) {
  history::RunRecord record = history::decode_run(sample_run(), "sample");
  const auto verdict = [&record](const std::string& name) {
    const Judgement judgement = judge(record);
    for (const Guarantee& guarantee : judgement.guarantees)
      if (guarantee.name == name) return guarantee.verdict;
    return Verdict::unknown;
  };
  for (const char* name : {"never_below_quorum", "controllers_settle"}) {
    EXPECT_EQ(verdict(name), Verdict::not_applicable) << name;
    record.header.expectations.guarantees.push_back(name);
    EXPECT_EQ(verdict(name), Verdict::pass) << name;
  }
}

}  // namespace
}  // namespace skidpad::suites::core
