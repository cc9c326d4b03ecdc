// When a run takes its cluster to be at rest. The controller polls a ConfigMap, stamps the time into it, and makes a Role for it after a
// while.
#include <gmock/gmock.h>

#include "harness/cli/command_testing.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/operators/baseline/baseline.hpp"

namespace skidpad::cli::rest_sim_test {

using history::Rested;
using ::testing::HasSubstr;
using namespace std::chrono_literals;

struct Habits {
  int delay_seconds = 0;
  bool flips = false, crashes = false;
};

runtime::Task<int> operate(Habits habits, runtime::Runtime& runtime, std::vector<std::string> /*arguments*/) {
  client::KubernetesClient api(runtime, client::in_cluster_kubeconfig(runtime).value());
  const Json role = {
      {"apiVersion", "rbac.authorization.k8s.io/v1"}, {"kind", "Role"}, {"metadata", {{"namespace", "default"}, {"name", "granted"}}}};
  std::string stamp;
  for (int seen = 0;;) {
    if (seen % 5 == 0) stamp = runtime::format_rfc3339(runtime.wall_now());
    if (habits.crashes && seen > 0) co_return 1;
    const Json patch = {{"data", {{"at", stamp}, {"side", habits.flips && seen % 2 == 1 ? "left" : "right"}}}};
    const auto request = co_await api.patch(client::types::config_maps, "default", "wish", client::PatchType::merge, patch);
    if (request && seen++ == habits.delay_seconds) (void)co_await api.create(client::types::roles, role);
    co_await runtime.sleep_for(1s);
    // To keep patching what is missing would break comes_to_rest.
    while (!request && !co_await api.get(client::types::config_maps, "default", "wish")) co_await runtime.sleep_for(1s);
  }
}

const std::string deletion = "{when: at_rest, kind: delete, object: {kind: ConfigMap, name: wish}}";

history::RunRecord record_of(Habits habits, const std::string& later_steps, const std::string& more,
                             std::shared_ptr<const operators::Baseline> baseline = nullptr, std::uint64_t seed = 1) {
  const testing::Scratch scratch;
  scratch.write(
      "operator.yaml",
      R"({apiVersion: rbac.authorization.k8s.io/v1, kind: RoleBinding, metadata: {name: all}, subjects: [{kind: ServiceAccount, name: default, namespace: default}],
 roleRef: {apiGroup: rbac.authorization.k8s.io, kind: ClusterRole, name: cluster-admin}}
---
{apiVersion: apps/v1, kind: Deployment, metadata: {name: manager}, spec: {selector: {matchLabels: {app: manager}},
 template: {metadata: {labels: {app: manager}}, spec: {containers: [{name: manager, image: 'skidpad/workload:1'}]}}}})");
  scratch.write("own.yaml", R"(topology: {etcd: 1, control_plane: 1, workers: 1}
install: [./operator.yaml]
controllers: {own: [{name: operator, deployment: default/manager}]}
faults: [{kind: apply, object: {apiVersion: v1, kind: ConfigMap, metadata: {name: wish}}}, )" +
                                later_steps + "]\n" + more);
  return history::decode_run(
      run(scenario::load_scenario(scratch.path("own.yaml")), seed, {{"workload", std::bind_front(operate, habits)}}, std::move(baseline))
          .texts,
      "own");
}

template <class Event>
std::vector<Event> all_in(const history::RunRecord& record) {
  std::vector<Event> found;
  for (const history::Event& event : record.events) {
    if (event.kind == Event::kind) found.push_back(history::typed<Event>(event));
  }
  return found;
}

void expect_verdict(const history::RunRecord& record, check::Verdict verdict) {
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, verdict) << reasons(judgement);
}

TEST(AtRest, AnUndisturbedRunOutwaitsARequeueAndRecordsWhatComesAndGoes) {
  const auto record = record_of({.delay_seconds = 10}, deletion, "trial: {}");
  expect_verdict(record, check::Verdict::pass);
  std::vector<std::string> lives;
  for (const auto& life : all_in<history::ObjectLife>(record)) {
    if (life.step > 0) lives.push_back(std::to_string(life.step) + " " + life.change + " " + life.name);
  }
  EXPECT_THAT(lives, ::testing::ElementsAre("1 created wish", "1 created granted", "2 removed wish"));
  const Rested first = all_in<Rested>(record).at(1);
  EXPECT_GE(first.longest_pause, 9s);
  EXPECT_THAT(first.objects.at(0).ticking, ::testing::ElementsAre("/data/at"));
  EXPECT_TRUE(record.operations.empty());
}

TEST(AtRest, ATrialGoesOnAsSoonAsTheStateIsTheUndisturbedOneAndEndsIfItNeverIs) {
  const std::vector undisturbed{record_of({}, deletion, "trial: {}"), record_of({}, deletion, "trial: {}", nullptr, 2)};
  const auto baseline = std::make_shared<const operators::Baseline>(operators::learn_baseline(undisturbed));
  const auto late = record_of({.delay_seconds = 60}, deletion, "trial: {}", baseline);
  expect_verdict(late, check::Verdict::pass);
  EXPECT_LT(all_in<Rested>(late).at(1).quiet, 2s);

  const auto never = record_of({.delay_seconds = 1000}, deletion, "trial: {}", baseline);
  expect_verdict(never, check::Verdict::fail);
  const Rested last = all_in<Rested>(never).back();
  EXPECT_TRUE(last.step == 1 && last.reached && last.last);
  EXPECT_GE(last.quiet, 70s);
}

TEST(AtRest, NeverComesWhileAFieldFlips) {
  const auto record = record_of({.flips = true}, deletion, "");
  EXPECT_EQ(all_in<Rested>(record).at(1).unrest, "configmaps default/wish keeps changing: /data/side");
  EXPECT_EQ(all_in<history::StepBegan>(record).size(), 1U);
  expect_verdict(record, check::Verdict::fail);
}

TEST(AtRest, NeverComesWhileTheControllerKeepsCrashing) {
  const Rested last = all_in<Rested>(record_of({.crashes = true}, deletion, "trial: {}")).back();
  EXPECT_TRUE(last.step == 1 && !last.reached && last.last);
  EXPECT_EQ(last.down, "operator");
}

TEST(AtRest, NeedsNoReadyObjectAndSurvivesAnOptionalPatchThatIsRejected) {
  const std::string steps =
      R"(, {when: at_rest, kind: apply, object: {apiVersion: v1, kind: Pod, metadata: {name: p}, spec: {nodeSelector: {a: b}, containers: [{name: c, image: 'skidpad/workload:1'}]}}},
    {when: at_rest, kind: patch, optional: true, object: {kind: Pod, name: p}, patch: {metadata: {labels: {a: "not valid"}}}})";
  const auto record = record_of({}, deletion + steps, "");
  expect_verdict(record, check::Verdict::pass);
  EXPECT_THAT(history::fault_intervals(record.events).back().witnesses.at(0).evidence, HasSubstr("the API refuses it"));
}

TEST(AtRest, ADeletionThatHangsFailsWithOrWithoutATrial) {
  const std::string hold = "{kind: patch, object: {kind: ConfigMap, name: wish}, patch: {metadata: {finalizers: [example.com/never]}}}, ";
  EXPECT_THAT(reasons(check::judge(record_of({}, hold + deletion, "deadline: 2m"))),
              HasSubstr("deletion of ConfigMap default/wish has not finished"));
  EXPECT_EQ(named(check::judge(record_of({}, hold + deletion, "trial: {}")), "no_stuck_finalizer").verdict, check::Verdict::fail);
}

TEST(AtRest, WaitsForTheEndOfAFaultAndRecordsEachInstanceOfTheController) {
  const auto record = record_of(
      {},
      "{when: at_rest, kind: kill_process, process: operator}, {when: recovered, kind: partition, target: worker_0, duration: 90s}, " +
          deletion,
      "trial: {}");
  expect_verdict(record, check::Verdict::pass);
  EXPECT_GT(all_in<Rested>(record).at(3).time, history::fault_intervals(record.events).at(2).healed.value());
  EXPECT_EQ(all_in<history::ControllerExited>(record).at(0).exit_code, 137);
  const auto outputs = all_in<history::ControllerOutput>(record);
  ASSERT_EQ(outputs.size(), 2U);
  EXPECT_EQ(outputs[0].gap + outputs[1].gap, "");
}

TEST(AtRest, TheLogOfARemovedPodIsWholeOnlyIfItWasReadToItsEnd) {
  const auto no_panic_after = [](const std::string& steps) { return named(check::judge(record_of({}, steps, "trial: {}")), "no_panic"); };
  const std::string restart =
      "{when: at_rest, kind: patch, object: {kind: Deployment, name: manager}, patch: {spec: {template: {metadata: {labels: {round: "
      "two}}}}}}";
  const check::Guarantee rolled = no_panic_after(restart);
  EXPECT_EQ(rolled.verdict, check::Verdict::pass) << rolled.reason;
  const check::Guarantee cut_off = no_panic_after(
      "{when: at_rest, kind: partition, target: worker_0, duration: 10m}, {at: 20s, kind: destroy_machine, target: worker_0}");
  EXPECT_EQ(cut_off.verdict, check::Verdict::unknown);
  EXPECT_THAT(cut_off.reason, HasSubstr("a part of the log of operator is missing"));
}

}  // namespace skidpad::cli::rest_sim_test
