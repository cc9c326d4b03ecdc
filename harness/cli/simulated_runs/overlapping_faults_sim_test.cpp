// Two faults of one kind on one target at the same time.

#include "harness/cli/simulated_runs/fault_lab_testing.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;
using check::Verdict;
using runtime::Task;

struct FaultPair {
  const char *first, *second;  ///< their keys
  const char* thing;           ///< in the lab's state
  const char *both, *second_alone;
  bool is_second_felt;  ///< beside the first
};

const FaultPair fault_pairs[] = {
    {"kind: packet_delay, delay: 100ms", "kind: packet_delay, delay: 30ms", "worker-1 to control-plane-1", "130ms, loss 0%, rate 0",
     "30ms, loss 0%, rate 0", true},
    {"kind: packet_loss, chance: 50%", "kind: packet_loss, chance: 20%", "worker-1 to control-plane-1", "0s, loss 60%, rate 0",
     "0s, loss 20%, rate 0", true},
    {"kind: bandwidth, rate: 8mbit", "kind: bandwidth, rate: 80mbit", "worker-1 to control-plane-1", "0s, loss 0%, rate 1000000",
     "0s, loss 0%, rate 10000000", false},
    {"kind: partition", "kind: partition", "worker-1 to control-plane-1", "cut", "cut", false},
    {"kind: partition", "kind: packet_delay, delay: 30ms", "worker-1 to control-plane-1", "cut", "30ms, loss 0%, rate 0", false},
    {"kind: clock_jump, offset: 5s", "kind: clock_jump, offset: 2s, behind: true", "worker-1 clock", "3s", "-2s", true},
    {"kind: slow_disk, delay: 20ms", "kind: slow_disk, delay: 5ms", "control-plane-1 syncs", "25ms", "5ms", true},
    {"kind: config_disk_full", "kind: config_disk_full", "worker-1 disk", "full", "full", false},
    {"kind: dns_failure", "kind: dns_failure", "worker-1 names", "silent", "silent", false},
    {"kind: stop_process, process: kubelet", "kind: stop_process, process: kubelet", "worker-1 frozen", "yes", "yes", false},
    {"kind: drain_node", "kind: drain_node", "worker-1 cordon", "set", "set", false},
    {"kind: avoid_node", "kind: avoid_node", "worker-1 taint skidpad.dev/avoid:PreferNoSchedule", "set", "set", false},
    {"kind: machines_locked", "kind: machines_unlisted", "provider", "lists nothing", "lists nothing", true},
    {"kind: power_off", "kind: power_off", "worker-1 power", "off", "off", false},
};

Task<void> overlap_each_pair(FaultLab& lab) {
  const FaultLab::State before = co_await lab.state();
  std::size_t index = 0;
  for (const FaultPair& pair : fault_pairs) {
    const std::unique_ptr<fault::Fault> first = lab.prepare(index++), second = lab.prepare(index++);
    (void)co_await first->inject();
    (void)co_await second->inject();
    FaultLab::State state = co_await lab.state();
    EXPECT_EQ(state[pair.thing], pair.both) << pair.second;
    EXPECT_EQ(second->without_effect().empty(), pair.is_second_felt) << pair.second;
    (void)co_await first->heal();
    state = co_await lab.state();
    EXPECT_EQ(state[pair.thing], pair.second_alone) << pair.second;
    EXPECT_EQ(second->without_effect(), "") << pair.second;
    (void)co_await second->heal();
    state = co_await lab.state();
    EXPECT_EQ(state, before) << pair.second;
  }
}

TEST(OverlappingFaults, AddUpAndEachEndsByItself) {
  std::string faults;
  for (const FaultPair& pair : fault_pairs) {
    for (const std::string keys : {pair.first, pair.second}) {
      faults += "  - {" + keys + ", duration: 5s, target: " + (keys.starts_with("kind: slow_disk") ? "etcd_0" : "all_workers") + "}\n";
    }
  }
  FaultLab lab(scenario_with(faults));
  lab.run(overlap_each_pair(lab));
}

TEST(OverlappingFaults, AreWitnessedOnlyOnceTheyHaveAnEffect) {
  for (const std::string kind : {"partition", "power_off"}) {
    for (const bool outlasts : {true, false}) {
      std::string faults = "  - {kind: " + kind + ", target: worker_0, duration: 20s}\n";
      faults += "  - {kind: " + kind + ", target: worker_0, after: 1s, duration: " + (outlasts ? "40s}" : "5s}");
      const check::Judgement judgement = check::judge(run(scenario_with(faults), 1).texts, "lab");
      EXPECT_EQ(judgement.verdict, outlasts ? Verdict::pass : Verdict::unknown) << reasons(judgement);
      const history::Witness witness = judgement.faults.at(1).witnesses.at(0);
      EXPECT_EQ(witness.confirmed, outlasts) << kind;
      if (outlasts) EXPECT_GE(witness.time, judgement.faults[0].healed) << kind;
      else EXPECT_NE(witness.evidence.find("fault " + judgement.faults[0].id), std::string::npos) << witness.evidence;
    }
  }
}

TEST(OverlappingFaults, ThatCannotAddUpAreRefused) {
  const std::string first = "  - {at: 2s, kind: etcd_times_out, target: etcd_0, duration: 10s}\n";
  try {
    (void)scenario_with(first + "  - {at: 5s, kind: etcd_times_out, target: all_etcd, duration: 10s}");
    ADD_FAILURE() << "it was loaded";
  } catch (const std::exception& error) {
    EXPECT_STREQ(error.what(),
                 "lab.yaml:10:10: faults[1].at: begins while faults[0] lasts, and two etcd_times_out cannot overlap on one node; expected "
                 "a later time or another target");
  }
  const check::Judgement optional = check::judge(
      run(scenario_with(first + "  - {at: 5s, kind: etcd_times_out, target: etcd_0, duration: 10s, optional: true}"), 1).texts, "lab");
  EXPECT_EQ(optional.faults.size(), 1U);
  EXPECT_EQ(optional.verdict, Verdict::unknown) << reasons(optional);
  const check::Judgement in_a_row =
      check::judge(run(scenario_with(first + "  - {at: 12s, kind: etcd_times_out, target: etcd_0, duration: 10s}"), 1).texts, "lab");
  EXPECT_GE(in_a_row.faults.at(1).injected, in_a_row.faults[0].healed);
}

}  // namespace
}  // namespace skidpad::cli
