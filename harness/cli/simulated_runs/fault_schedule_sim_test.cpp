// Faults among other faults: their moment stays away, their target is not there, or who has to take them back cannot be reached.

#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/side_faults.hpp"
#include "harness/scenario/triggers.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;
using check::Verdict;
using explore::optional_fault;
using explore::rounded;
using scenario::Fault;

/// The small cluster, with these faults in place of its own.
history::RunRecord run_with(std::vector<Fault> faults, std::optional<language::TimeSpan> give_up_after = {}) {
  scenario::Scenario scenario = scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml");
  scenario.faults = std::move(faults);
  scenario.blast_radius = {
      .nodes = 3, .roles = {language::Role::worker, language::Role::control_plane, language::Role::etcd}, .objects = {"Node"}};
  scenario.controllers = scenario::load_scenario(conformance("node-loss")).controllers;
  scenario.expect = {};
  scenario.expect.guarantees = {"nothing_left_behind"};
  scenario.deadline = rounded(2min);
  scenario.give_up_after = std::move(give_up_after);
  return history::decode_run(run(std::move(scenario), 1).texts, "small");
}

Fault lasting(Fault fault, runtime::Duration duration) {
  fault.duration = rounded(duration);
  return fault;
}

TEST(FaultSchedule, MakesAFaultAtTheLatestThoughItsMomentStaysAway) {
  Fault waiting = optional_fault("kill_process", "one_worker", "kubelet");
  waiting.when = "node_not_ready";
  waiting.latest = rounded(20s);
  const history::RunRecord record = run_with({optional_fault("kill_process", "one_worker", "kubelet"), waiting});
  const std::vector<history::FaultInterval> faults = history::fault_intervals(record.events);
  ASSERT_EQ(faults.size(), 2U);
  EXPECT_FALSE(faults[1].trigger.has_value());
  EXPECT_EQ(faults[1].injected - faults[0].witnesses.at(0).time, 20s);
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, Verdict::pass) << reasons(judgement);
}

TEST(FaultSchedule, GivesUpOnlyOnAClusterThatIsBroken) {
  const Fault harmless = lasting(optional_fault("dns_failure", "one_worker"), 5s);
  Fault next = harmless;
  next.when = scenario::recovered;
  const history::RunRecord stuck = run_with({optional_fault("destroy_machine", "all_workers"), next}, rounded(1s));
  const std::vector<history::FaultInterval> faults = history::fault_intervals(stuck.events);
  ASSERT_EQ(faults.size(), 1U);
  EXPECT_LT(history::end_time(stuck) - faults[0].injected, 2min);
  EXPECT_EQ(check::judge(stuck).verdict, Verdict::fail);
  const check::Judgement unharmed = check::judge(run_with({harmless, next}, rounded(1s)));
  EXPECT_EQ(unharmed.verdict, Verdict::pass) << reasons(unharmed);
}

TEST(FaultSchedule, TakesNoClusterForRecoveredWhoseApiOrControllerManagerStaysAway) {
  for (const auto& [fault, missing] :
       {std::pair(optional_fault("destroy_machine", "all_control_planes"), "api_servers_ready 0 of 1"),
        std::pair(lasting(optional_fault("stop_process", "all_control_planes", "kube_controller_manager"), 119s),
                  "controller_managers_leading 0 of 1")}) {
    scenario::Scenario scenario = scenario::load_scenario(SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml");
    scenario.faults = {fault};
    scenario.blast_radius.roles = {language::Role::control_plane, language::Role::etcd};
    scenario.steady_state = {.hold = rounded(1s), .within = rounded(2min), .nodes_ready = language::Amount(1U)};
    scenario.deadline = rounded(2min);
    const check::Judgement judgement = check::judge(run(std::move(scenario), 1).texts, "small");
    EXPECT_EQ(named(judgement, "steady_state_after").verdict, Verdict::fail) << missing;
    EXPECT_NE(named(judgement, "steady_state_after").reason.find(missing), std::string::npos) << reasons(judgement);
  }
}

TEST(FaultSchedule, GoesOnWithoutAFaultThatCannotBeMadeOnlyIfItIsOptional) {
  for (const bool is_optional : {true, false}) {
    Fault impossible = optional_fault("kill_process", "etcd_leader", "etcd");
    impossible.after = rounded(4s);
    impossible.is_optional = is_optional;
    const history::RunRecord record = run_with(
        {lasting(optional_fault("power_off", "control_plane_0"), 6s), impossible, optional_fault("kill_process", "worker_1", "kubelet")});
    const check::Judgement judgement = check::judge(record);
    EXPECT_EQ(history::fault_intervals(record.events).size(), is_optional ? 2U : 1U);
    EXPECT_EQ(named(judgement, "record_complete").verdict, is_optional ? Verdict::pass : Verdict::unknown);
    EXPECT_EQ(judgement.verdict, Verdict::unknown) << reasons(judgement);
  }
}

TEST(FaultSchedule, TakesAFaultBackOnceThatIsPossibleAgain) {
  Fault mark = lasting(optional_fault("mark_node", "worker_0"), 1s);
  mark.settings.set("mark", std::string("pause"));
  const history::RunRecord record = run_with({mark, lasting(optional_fault("kill_process", "all_control_planes", "kube_apiserver"), 4s)});
  const history::FaultInterval marked = history::fault_intervals(record.events).at(0);
  EXPECT_GT(marked.healed.value_or(marked.injected) - marked.injected, 4s);
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(named(judgement, "faults_healed").verdict, Verdict::pass) << reasons(judgement);
}

}  // namespace
}  // namespace skidpad::cli
