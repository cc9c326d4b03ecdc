// A controller that is silent because faults hit all its instances, and one that is silent by itself.
#include <gtest/gtest.h>

#include "harness/check/testing/sample_run.hpp"
#include "harness/check/testing/story.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/recorder.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::suites::core {
namespace {

enum class FrozenBy {
  two_faults,
  one_of_all_nodes
};

/// Two of three nodes have an instance, which are frozen from 10 s and 20 s on for a minute each, and answer in none of the seconds from 20
/// s to `answers_at`.
Verdict judged(runtime::Duration answers_at, FrozenBy frozen = FrozenBy::two_faults, const char* process = "node_healer",
               std::optional<history::Effect> effect = history::Effect::process_frozen) {
  history::MemorySink history, trace, metrics;
  history::Recorder recorder(history, trace, metrics);
  for (const auto begin : {10s, 20s}) {
    history::FaultInterval fault;
    fault.id = "frozen-" + std::to_string(begin.count());
    fault.kind = effect == history::Effect::process_ended ? "kill_process" : effect ? "stop_process" : "own_kind";
    fault.process = process;
    if (effect) fault.effects = {*effect};
    if (fault.process == "kubelet") fault.effects.add(history::Effects{history::Effect::node_silent});
    if (frozen == FrozenBy::one_of_all_nodes && begin == 10s) continue;
    fault.targets = {begin == 10s ? "a" : "b"};
    if (frozen == FrozenBy::one_of_all_nodes) fault.targets = {"a", "b", "c"};
    recorder.fault_injected(begin, fault);
  }
  recorder.fault_healed(70s, "frozen-10");
  recorder.fault_healed(80s, "frozen-20");
  for (auto time = 0s; time < 200s; time += 1s) {
    history::MetricSample sample;
    sample.time = time;
    sample.target = "node-healer";
    sample.metric = "up";
    sample.labels = {{"job", "node-healer"}};
    sample.value = time < 20s || time >= answers_at ? 1 : 0;
    recorder.sample(sample);
    recorder.sample({time, "kube-scheduler", "up", {{"job", "kube-scheduler"}}, 1});
  }
  history::Header header = history::decode_run(sample_run(), "sample").header;
  header.expectations.controllers_up = {"node-healer", "kube-scheduler"};
  header.expectations.controller_down_max = 10s;
  header.topology["control_plane"] = "3";
  return testing::judged(guarantee::controllers_up,
                         history::decode_run({history::encode(header), history.text(), trace.text(), metrics.text()}, "frozen"))
      .verdict;
}

TEST(ControllersUp, ExcusesTheTimeInWhichFaultsHitAllInstances) {
  EXPECT_EQ(judged(75s), Verdict::pass);
  EXPECT_EQ(judged(95s), Verdict::fail);
  EXPECT_EQ(judged(85s, FrozenBy::one_of_all_nodes), Verdict::pass);
  EXPECT_EQ(judged(105s, FrozenBy::one_of_all_nodes), Verdict::fail);
  EXPECT_EQ(judged(85s, FrozenBy::one_of_all_nodes, "kubelet"), Verdict::pass);
  EXPECT_EQ(judged(125s, FrozenBy::one_of_all_nodes, "kubelet"), Verdict::fail);
}

TEST(ControllersUp, ExcusesTheBackOffOfOneThatWasKeptDown) {
  EXPECT_EQ(judged(140s, FrozenBy::one_of_all_nodes, "node_healer", history::Effect::process_ended), Verdict::pass);
  EXPECT_EQ(judged(199s, FrozenBy::one_of_all_nodes, "node_healer", history::Effect::process_ended), Verdict::fail);
}

TEST(ControllersUp, ExcusesNothingForAFaultWithoutEffects) {
  EXPECT_EQ(judged(85s, FrozenBy::one_of_all_nodes, "node_healer", std::nullopt), Verdict::fail);
}

TEST(ControllersUp, ExcusesOnlyTheControllerThatWasHit) {
  EXPECT_EQ(judged(85s, FrozenBy::one_of_all_nodes, "kube_scheduler"), Verdict::fail);
}

}  // namespace
}  // namespace skidpad::suites::core
