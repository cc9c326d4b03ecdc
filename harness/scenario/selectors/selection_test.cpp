// Selectors, Chaos Mesh files, steps and `when` maps as the loader sees them.
#include <gmock/gmock.h>

#include "harness/runtime/sha256.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/scenario_folder_testing.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::scenario::selection_test {

using ::testing::HasSubstr;

Scenario with_fault(const std::string& fault) { return parse_scenario("faults:\n  - " + fault, "a.yaml"); }

std::string error_of(const std::function<void()>& load) {
  try {
    load();
  } catch (const UsageError& error) {
    return error.what();
  }
  return "";
}

/// The spec begins on line 5.
std::string chaos(const std::string& kind, const std::string& spec) {
  return "apiVersion: chaos-mesh.org/v1alpha1\nkind: " + kind +
         "\nmetadata: {name: a, namespace: shop}\nspec: {selector: {labelSelectors: {app: db}},\n  " + spec + "}\n";
}

Scenario with_chaos(const std::string& text, const std::string& beside = "") {
  const ScenarioFolder folder;
  folder.write("chaos.yaml", text);
  return load_scenario(folder.write("a.yaml", "faults: [{chaos_mesh: chaos.yaml" + beside + "}]"));
}

TEST(OpenFaults, ComeBackFromTheirWrittenForm) {
  for (const char* fault :
       {"{kind: partition, target: {pods: 'a in (b,c)', share: 50%}, from: {nodes: ''}, duration: 5s}",
        "{kind: stop_process, process: cluster_dns, duration: 5s}",
        "{kind: patch, object: {kind: cm, name: a}, patch: {data: {'a: b': null, c: \"\\u00e9\\n\", d: [[1], {}]}}, when: {event: Killing, "
        "kind: Pod}}",
        "{kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: a}}, when: {kind: Pod, cel: 'has(self.spec)'}}"}) {
    const Scenario scenario = with_fault(fault);
    EXPECT_TRUE(parse_scenario(write_scenario(scenario), "a.yaml") == scenario) << write_scenario(scenario);
  }
}

TEST(OpenFaults, AreRefusedAtTheFieldThatIsWrong) {
  const std::pair<const char*, const char*> cases[] = {
      {"{kind: power_off, target: {pods: 'app in db'}}", "2:38: faults[0].target.pods: \"app in db\" is malformed"},
      {"{kind: power_off, target: {count: 1}}", "target: has no selector"},
      {"{kind: power_off, target: {pods: a, count: 1, share: 5%}}", "target.share: contradicts"},
      {"{kind: power_off, target: {nodes: a, namespace: b}}", "target.namespace: does not apply"},
      {"{kind: delete_pods, target: {pods: a, containers: [b]}}", "target.containers: has no effect"},
      {"{kind: kill_process, target: {nodes: a}}", "process: is missing"},
      {"{kind: kill_process, process: kubelet}", "target: is missing"},
      {"{kind: evict_pods, target: one_worker}", "target: means nodes"},
      {"{kind: apply}", "object: is missing"},
      {"{kind: apply, object: {kind: Pod}}", "object: is not a manifest"},
      {"{kind: delete, object: {kind: Pod}}", "object: does not say which"},
      {"{kind: patch, object: {kind: Pod, name: a}, patch: [{op: set}]}", "patch[0]: is not an operation"},
      {"{kind: patch, object: {kind: Pod, name: a}, patch: {a: 1}, type: json}", "patch: does not fit"},
      {"{kind: power_off, target: one_worker, when: {kind: Pod, cel: 'self.'}}", "when.cel: "},
      {"{kind: power_off, target: one_worker, when: {event: A, count: 2}}", "when: has keys that do not apply"},
  };
  for (const auto& one : cases) EXPECT_THAT(error_of([&] { with_fault(one.first); }), HasSubstr(one.second));
}

TEST(ChaosMesh, MeansTheFaultThatAScenarioWouldWrite) {
  const std::string pods = "target: {pods: app=db, namespace: shop",
                    network = "mode: all, duration: 1m, action: ", links = pods + "}, duration: 1m, direction: ";
  const std::pair<std::string, std::string> cases[] = {
      {chaos("PodChaos", "action: pod-kill, mode: one"), "delete_pods, grace_period: 0s, " + pods + ", count: 1}"},
      {chaos("PodChaos", "action: pod-failure, mode: random-max-percent, value: '50', duration: 1.5m"),
       "kill_process, duration: 90s, " + pods + ", share: 50%, up_to: true}"},
      {chaos("PodChaos", "action: container-kill, mode: fixed, value: 2, containerNames: [a]"),
       "kill_process, " + pods + ", count: 2, containers: [a]}"},
      {chaos("NetworkChaos", network + "partition, direction: from, target: {mode: all, selector: {pods: {b: [c]}}}"),
       "partition, " + links + "inbound, from: {pods: '', namespaces: [b], names: [b/c]}"},
      {chaos("NetworkChaos", network + "delay, delay: {latency: 10ms, jitter: 0ms, correlation: '100'}"),
       "packet_delay, delay: 10ms, " + links + "outbound"},
      {chaos("NetworkChaos", network + "corrupt, corrupt: {corrupt: '0.5'}, direction: both"),
       "packet_loss, chance: 0.5%, " + links + "both"},
      {chaos("NetworkChaos", network + "bandwidth, bandwidth: {rate: 1mbps, limit: 1, buffer: 1}"),
       "bandwidth, rate: 8389kbit, " + links + "outbound"},
      {chaos("StressChaos", "mode: all, duration: 9s, stressors: {cpu: {workers: 2, load: 20}}"),
       "cpu_pressure, load: 40%, duration: 9s, " + pods + "}"},
      {chaos("StressChaos", "mode: all, duration: 9s, containerNames: [a], stressors: {memory: {workers: 4, size: 256MB}}"),
       "memory_pressure, size: 244Mi, duration: 9s, " + pods + ", containers: [a]}"},
      {chaos("IOChaos", network + "latency, delay: 100ms, volumePath: /data"), "slow_disk, delay: 100ms, duration: 1m, " + pods + "}"},
      {chaos("IOChaos", network + "fault, errno: 28, volumePath: /data"), "disk_full, volume: /data, duration: 1m, " + pods + "}"},
      {chaos("IOChaos", network + "fault, errno: 5, volumePath: /data"), "disk_failing, volume: /data, duration: 1m, " + pods + "}"},
      {chaos("DNSChaos", network + "error, patterns: [a.b]"), "dns_failure, duration: 1m, " + pods + "}"},
  };
  for (const auto& [file, fault] : cases) {
    Scenario read = with_chaos(file);
    read.faults.at(0).note.reset();
    EXPECT_EQ(write_key(read, "faults"), write_key(with_fault("{kind: " + fault + "}"), "faults"));
  }
}

TEST(ChaosMesh, GivesTheEntrysTimeToTheFirstDocument) {
  const std::string cut = chaos("NetworkChaos", "action: partition, mode: one");
  const Scenario read = with_chaos(cut + "---\n" + cut, ", at: 5s, duration: 9s");
  ASSERT_EQ(read.faults.size(), 2U);
  EXPECT_EQ(to_text(read.faults[0].at.value()), "5s");
  EXPECT_TRUE(read.faults[1].after.value().is_zero());
  EXPECT_EQ(to_text(read.faults[1].duration.value()), "9s");
}

std::string timeline_of(const Scenario& scenario) {
  std::string text;
  for (const Fault& fault : scenario.faults) {
    text += "+" + to_text(fault.after.value_or(TimeSpan()).fixed) + " " + std::string(fault.kind->word) +
            (fault.duration ? " " + to_text(fault.duration->fixed) : "") + "; ";
  }
  return text;
}

TEST(ChaosMesh, LaysOutSchedulesAndWorkflowsInTime) {
  const std::string head = "apiVersion: chaos-mesh.org/v1alpha1\nkind: ", pods = "mode: one, selector: {namespaces: [shop]}";
  const std::string kill = "podChaos: {action: pod-kill, " + pods + "}",
                    cut = "networkChaos: {action: partition, duration: 7s, " + pods + "}";
  const std::string schedule = head + "Schedule\nspec: {schedule: '@every 5s', type: NetworkChaos, " + cut + "}";
  EXPECT_EQ(timeline_of(with_chaos(schedule, ", duration: 25s")), "+0s partition 7s; +10s partition 7s; +10s partition 5s; ");
  EXPECT_THAT(with_chaos(schedule).faults.at(0).note.value(), HasSubstr("runs once"));

  const std::string workflow = head + "Workflow\nspec:\n  entry: all\n  templates:\n" +
                               "  - {name: cut, templateType: NetworkChaos, deadline: 6s, " + cut +
                               "}\n  - {name: wait, templateType: Suspend, deadline: 3s}\n" + "  - {name: kill, templateType: PodChaos, " +
                               kill + "}\n  - {name: both, templateType: Parallel, children: [cut, kill]}\n";
  EXPECT_EQ(timeline_of(with_chaos(workflow + "  - {name: all, templateType: Serial, deadline: 11s, children: [both, wait, cut, kill]}")),
            "+0s partition 6s; +0s delete_pods; +9s partition 2s; ");
  const auto error_with = [&](const std::string& last) {
    return error_of([&] { with_chaos(workflow + "  - {name: all, " + last + "}"); });
  };
  EXPECT_THAT(error_with("templateType: Serial, children: [all]"), HasSubstr("in itself"));
  EXPECT_THAT(error_with("templateType: Serial, children: [cut, cat]"),
              HasSubstr("chaos.yaml:10:55: spec.templates[4].children[1]: \"cat\" is not among"));
  EXPECT_THAT(error_with("templateType: Task"), HasSubstr("The nearest fault is command"));
}

TEST(ChaosMesh, NamesTheFieldsThatItDoesNotUse) {
  const auto note_of = [](const std::string& action) {
    return with_chaos(chaos("NetworkChaos", "mode: one, duration: 10s, action: " + action)).faults.at(0).note.value();
  };
  EXPECT_THAT(note_of("loss, loss: {loss: '25', correlation: '25'}"),
              HasSubstr("spec.loss.correlation is not used: packets are hit independently"));
  EXPECT_THAT(note_of("delay, delay: {latency: 90ms, jitter: 90ms, correlation: '25'}"), HasSubstr("spec.delay.correlation is not used"));
  EXPECT_THAT(note_of("bandwidth, bandwidth: {rate: 100kbps, limit: 1, buffer: 1, peakrate: 9, minburst: 9}"),
              HasSubstr("peakrate and minburst are not used"));
}

TEST(ChaosMesh, HasItsDigestTaken) {
  const std::string text = chaos("PodChaos", "action: pod-kill, mode: one");
  EXPECT_EQ(with_chaos(text).loaded.files->digests.at("chaos.yaml"), runtime::to_hex(runtime::sha256(text)));
}

TEST(ChaosMesh, RefusesWhatItCannotHonourWithThatFilesLine) {
  const std::pair<std::string, const char*> cases[] = {
      {chaos("TimeChaos", "mode: one"), "chaos.yaml:2:1: kind: \"TimeChaos\" is not supported"},
      {chaos("TimeChaos", "mode: one"), "The nearest fault is clock_jump"},
      {chaos("StressChaos", "mode: one, stressors: {memory: {size: much}}"), "spec.stressors.memory.size: is \"much\""},
      {chaos("IOChaos", "action: fault, errno: 2, mode: one"), "disk_failing and disk_full"},
      {chaos("NetworkChaos", "externalTargets: [a], action: partition"), "chaos.yaml:5:3: spec.externalTargets: is not supported"},
      {chaos("NetworkChaos", "loss: {correlation: much, loss: 25}, action: loss, mode: one"),
       "chaos.yaml:5:10: spec.loss.correlation: is \"much\""},
      {chaos("NetworkChaos", "action: netem"), "expected one document for each of its parts"},
      {chaos("NetworkChaos", "action: partition, mode: one"), "spec.duration: is missing"},
      {chaos("PodChaos", "action: container-kill, mode: one"), "spec.containerNames: is missing"},
  };
  for (const auto& one : cases) EXPECT_THAT(error_of([&] { with_chaos(one.first); }), HasSubstr(one.second));
}

TEST(ContainerInCgroup, IsTheInnermostOneOfAPod) {
  using client::machines::container_in_cgroup;
  const std::string id(64, 'a'), node(64, 'b');
  EXPECT_EQ(
      container_in_cgroup("0::/kubelet.slice/kubelet-kubepods.slice/kubelet-kubepods-pod12_34.slice/cri-containerd-" + id + ".scope\n"),
      id);
  EXPECT_EQ(container_in_cgroup("3:misc:/\n2:cpu:/docker/" + node + "/kubepods/pod1/" + id + "\n0::/docker/" + node + "\n"), id);
  EXPECT_EQ(container_in_cgroup("0::/kubepods.slice/crio-conmon-" + id + ".scope\n"), "");
  EXPECT_EQ(container_in_cgroup("0::/docker/" + node + "/system.slice/kubelet.service\n"), "");
}

}  // namespace skidpad::scenario::selection_test
