// Each bundled controller that runs as a Deployment has a small scenario, trials-NAME. It must pass the trials that a user's operator gets,
// and count what it does.
#include "harness/check/metrics.hpp"
#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"

namespace skidpad::cli::bundled_controllers_sim_test {

std::vector<std::string> deployed_controllers() {
  std::vector<std::string> words;
  for (const cluster::Addon* const addon : cluster::addons()) {
    if (addon->objects != nullptr && addon->main != nullptr) words.emplace_back(addon->word);
  }
  return words;
}

void expect_trials_to_pass(const std::string& controller, const std::vector<std::string>& flags) {
  if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  const testing::Scratch scratch;
  std::vector<std::string> arguments = {
      "explore", conformance("trials-" + fault::program_of(controller)), "--trials", "--driver=sim", "--no-extras", "--for=10m"};
  arguments.push_back("--out=" + scratch.path("trials"));
  arguments.insert(arguments.end(), flags.begin(), flags.end());
  const testing::Outcome explored = testing::run_skidpad(scratch, arguments, {}, std::chrono::minutes(12));
  EXPECT_EQ(explored.code, 0) << explored.out << explored.error;
}

TEST(PodSpreader, PassesTheTrialsOfItsWrites) { expect_trials_to_pass("pod_spreader", {"--only=killed,fails,unanswered"}); }

class BundledController : public ::testing::TestWithParam<std::string> {};

TEST_P(BundledController, PassesItsTrials) { expect_trials_to_pass(GetParam(), {}); }

INSTANTIATE_TEST_SUITE_P(Long, BundledController, ::testing::ValuesIn(deployed_controllers()), [](const auto& each) { return each.param; });

struct CountedAction {
  std::string controller, event_reason, metric;
  check::Labels labels;
  bool takes_long = true;
};

/// Goal: behaviour O5. Method: a counter must rise once for each Event of its action.
void expect_actions_counted(bool long_ones) {
  if (SKIDPAD_SANITIZED) GTEST_SKIP() << "run by the ordinary build";
  const CountedAction actions[] = {
      {"health-checker", "Reconciled", "controller_health_replacements_total", {{"step", "reconciled"}}, false},
      {"version-operator", "ComponentCompleted", "controller_version_operator_events_total", {{"reason", "ComponentCompleted"}}, false},
      {"etcd-operator", "MemberPromoted", "controller_etcd_operator_actions_total", {{"action", "promote"}}},
      {"node-healer", "RemediationFinished", "controller_node_healer_remediations_total", {{"result", "finished"}}},
      {"control-plane-healer", "RemediationFinished", "controller_control_plane_healer_remediations_total", {{"result", "finished"}}},
      {"catalog", "TemplateUpgraded", "controller_catalog_events_total", {{"reason", "TemplateUpgraded"}}},
      {"plane-mover", "MachineAdded", "controller_plane_mover_steps_total", {{"step", "MachineAdded"}}},
      {"pod-spreader", "PodSpread", "controller_pod_spreader_moves_total", {{"result", "evicted"}}},
      {"reboot-coordinator", "RebootDrained", "controller_reboot_coordinator_steps_total", {{"step", "draining"}}},
  };
  for (const CountedAction& action : actions) {
    if (action.takes_long != long_ones) continue;
    SCOPED_TRACE(action.controller);
    const history::RunRecord record =
        history::decode_run(run(scenario::load_scenario(conformance("trials-" + action.controller)), 1).texts, action.controller);
    const auto events = std::ranges::count(record.events, action.event_reason, [](const history::Event& event) {
      return event.kind == history::event_kind::kubernetes_event ? runtime::text_at(event.fields, {"reason"}) : "";
    });
    EXPECT_GT(events, 0);
    EXPECT_EQ(check::counter_increase(record.metrics, action.metric, action.labels), static_cast<double>(events));
    EXPECT_GT(check::counter_increase(record.metrics, "controller_reconcile_duration_seconds_count", {{"job", action.controller}}), 0.0);
    if (action.controller != "version-operator") continue;
    std::vector<std::string> phases;
    for (const history::MetricSample& sample : record.metrics) {
      if (sample.metric == "controller_version_operator_phase" && sample.value == 1) phases.push_back(sample.labels.at("phase"));
    }
    phases.erase(std::unique(phases.begin(), phases.end()), phases.end());
    EXPECT_EQ(phases, std::vector<std::string>({"idle", "upgrading", "idle"}));
  }
}

TEST(BundledMetrics, CountEachActionOnceAndTimeEachReconcile) { expect_actions_counted(false); }
TEST(LongBundledMetrics, CountEachActionOnceAndTimeEachReconcile) { expect_actions_counted(true); }

}  // namespace skidpad::cli::bundled_controllers_sim_test
