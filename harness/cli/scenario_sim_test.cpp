// Whole scenarios on the simulated driver: each bundled one passes, equal seeds give equal bytes, and planted bugs are caught.
#include <gtest/gtest.h>
#include <sys/wait.h>
#include <unistd.h>

#include <thread>

#include "controllers/bootstrapper/bootstrapper.hpp"
#include "controllers/etcd_operator/etcd_operator.hpp"
#include "controllers/node_healer/healer_state.hpp"
#include "controllers/node_healer/node_healer.hpp"
#include "harness/check/end_facts.hpp"
#include "harness/cli/installation.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/loader.hpp"

namespace skidpad::cli {
namespace {

// The sanitized build runs the same code some ten times slower: one scenario and few seeds reach every line there.
constexpr bool sanitized = SKIDPAD_SANITIZED;
const std::uint64_t seed_count = sanitized ? 2 : runtime::run_count(12, 200);

/// For `./dev test long`: hours and days of a cluster's life, and what takes long to show what others show, too.
bool takes_long(const std::string& file) {
  static const std::set<std::string> names = {
      "apiserver-outage", "apiserver-pod-loss", "authorities-renewed", "certificates-renewed", "certificates-unreadable-at-boot", "checkpointers-misled", "checkpoints-outlast-outage",
      "checkpointer-killed-before-it-renews",
      "control-plane-node-retired", "control-plane-set-up-anew-late", "eviction-changes-hands", "first-control-plane-machine-wiped",
      "healer-crash-halfway", "healers-die-in-turn", "machines-late", "machines-locked", "machines-return-elsewhere-self-hosted", "managed-etcd-alarm",
      "managed-etcd-all-destroyed", "managed-etcd-backup-missed", "managed-etcd-backup-store-loses", "managed-etcd-clock-jump", "managed-etcd-dead-host",
      "managed-etcd-grow-wounded", "managed-etcd-nothing-left", "managed-etcd-paused", "managed-etcd-recovery-approved", "managed-etcd-restore-copy",
      "managed-etcd-restore-unreadable", "managed-etcd-scale", "managed-etcd-slow-disk", "managed-etcd-stale-disk", "managed-etcd-upgrade-taken-back",
      "control-plane-left-alone", "control-plane-replaced-in-order", "control-plane-retries-run-out", "etcd-leader-without-kubelet", "separated-planes-replaced",
      "whole-story",
      "trials-catalog", "trials-control-plane-healer", "trials-health-checker", "trials-plane-mover", "trials-pod-spreader", "trials-reboot-coordinator", "trials-version-operator",
      "etcd-scale-policy", "move-after-upgrade", "move-waits-for-green", "moved-planes-survive", "separated-to-standalone", "standalone-to-separated",
      "two-of-five-destroyed", "two-of-three-unhealthy", "whole-control-plane-replaced",
      "template-bad-release", "template-cancelled", "template-flags", "template-killed-at-writes", "template-planes", "template-refused-flag", "template-stale-status",
      "health-agent-clock-behind", "health-etcd-recovery", "health-host-lost", "health-host-removed", "health-quorum",
      "health-recreate", "health-reporters", "health-settings",
      "catalog-killed-at-writes", "certificates-renewed-again", "certificates-renewed-despite-errors", "certificates-renewed-separated-planes",
      "checkpointer-withdrawn-and-back-unlisted", "etcd-move-waits-for-a-node", "etcd-moves-at-second-tries", "etcd-moves-onto-full-disks",
      "giving-up-is-not-for-ever", "giving-up-told-at-second-try", "healer-dies-while-waiting", "healer-frozen-at-each-write", "healer-leads-again",
      "healer-second-tries", "last-api-server-beside-a-deleted-one", "loss-beside-a-given-up-worker", "machines-unlisted", "managed-etcd-host-fit-again",
      "managed-etcd-lost-in-a-rush", "managed-etcd-restore-on-a-bad-day", "managed-etcd-restore-reads-fail", "managed-etcd-restore-stops-slowly",
      "managed-etcd-unfit-host", "power-cycle-after-etcd-moved", "replacement-sold-out", "rescue-pod-leaves-in-time", "upgrade-of-etcd-after-a-failed-one",
      "upgrade-of-etcd-taken-back", "upgrade-overtaken", "upgrade-resumed-after-restarts",
      "cut-off-agent-waits", "drain-outlasts-silent-kubelet", "etcd-majority-hangs", "template-wrong-port",
      "bootstrap-on-a-bad-day", "catalog-failed-version", "certificates-renewed-beside-a-stray-secret", "checkpoint-unreadable-after-a-renewal",
      "checkpointer-restarted-after-an-exchange", "control-plane-joins-slowly", "control-plane-reboots", "control-plane-recovered-without-a-node",
      "drain-fails-for-good", "failures-forgotten", "failures-forgotten-by-the-next-leader", "healer-frozen", "managed-etcd-defragmentation-held-back",
      "managed-etcd-defragmented-at-second-try", "managed-etcd-hangs-after-defragmentation", "managed-etcd-recovery-unapproved", "node-loss-a-week-later",
      "pods-put-back-once-unanswered", "quorum-repaired-from-newest", "quorum-survivor-behind-snapshot", "replacement-joins-unwatched",
      "replacement-name-taken-and-late", "replacement-ordered-in-the-future", "rescue-on-a-bad-day", "rescue-pod-on-hanging-node", "schedulers-come-and-go",
      "slow-pods-spread", "stateful-pod-awaits-fencing", "upgrade-answers-lost", "upgrade-awaits-etcd", "upgrade-forced-past-format",
      "upgrade-gives-way-to-etcd", "upgrade-hides-behind-its-mirror", "upgrade-of-etcd-out-of-sight", "upgrade-of-etcd-resumed-beside-dead-member",
      "upgrade-second-thoughts", "upgrade-standalone-flawed", "upgrade-standalone-never-answers", "upgrade-standalone-never-ready-in-doubt",
      "workload-scaled-down-during-a-move",
      "mass-loss", "power-cut-outlasts-certificates", "power-cut-outlasts-certificates-self-hosted", "power-cycle-during-pivot", "replaced-in-order",
      "replacements-fail", "replacements-lost", "scheduler-and-controller-manager-deleted", "stale-world-restored", "troubles-forgotten", "upgrade-and-back",
      "upgrade-on-trial", "upgrade-standalone", "upgrade-taken-back", "worker-power-loss", "worker-returns-after-outage"};
  return names.contains(std::filesystem::path(file).stem().string());
}

TEST(ShortScenarios, CoverEveryBehaviour) {
  std::set<std::string> by_day, at_all;
  for (const std::string& file : scenario::find_passing_scenarios(SKIDPAD_SOURCE_DIR "/scenarios")) {
    const scenario::Scenario scenario = scenario::load_scenario(file);
    at_all.insert(scenario.behaviours.begin(), scenario.behaviours.end());
    if (!takes_long(file)) by_day.insert(scenario.behaviours.begin(), scenario.behaviours.end());
  }
  EXPECT_EQ(by_day, at_all);
}

/// Goal: a probe from a pod goes the way that pods go. Method: no node gets an answer from a name server, which users outside do not need.
TEST(ProbeFromPod, SuffersFromWhatUsersOutsideDoNotNotice) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario scenario = scenario::load_scenario(conformance("etcd-quorum-loss"));
  scenario.faults = scenario::load_scenario(conformance("node-without-names")).faults;
  scenario.faults.erase(scenario.faults.begin() + 1, scenario.faults.end());
  scenario.faults.front().target = language::parse_target("all_nodes").value.value();
  scenario.blast_radius = {.nodes = node_count(scenario.topology), .roles = {language::Role::worker, language::Role::control_plane, language::Role::etcd}};
  scenario.profile = scenario::ProfileName::sparse;
  scenario.expect.recovered_within.reset();
  scenario.deadline = language::TimeSpan(std::chrono::minutes(2));
  const history::RunRecord record = history::decode_run(run(scenario, 1).texts, "names");
  std::set<std::string> failed;
  for (const history::Operation& operation : record.operations) {
    if (operation.operation == "probe" && operation.outcome != history::Outcome::ok) failed.insert(operation.workload);
  }
  EXPECT_EQ(failed, std::set<std::string>{"web-from-pod"});
}

TEST(OnlyFaults, PassWhereTheClusterRecoversAndFailWhereNot) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  const auto judged = [](const std::string& fault) { return check::judge(run(scenario::parse_scenario("profile: sparse\nfaults: [" + fault + "]", "mine"), 1).texts, "mine"); };
  for (const char* fault : {"{kind: destroy_machine, target: one_worker}", "{kind: power_off, target: all_nodes, duration: 5s}", "{kind: no_scheduler, target: all_control_planes, duration: 30s}"}) {
    const check::Judgement judgement = judged(fault);
    EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
    EXPECT_EQ(named(judgement, "no_acknowledged_write_lost").verdict, check::Verdict::pass);
  }
  EXPECT_EQ(judged("{kind: destroy_machine, target: etcd_majority}").verdict, check::Verdict::fail);
}

class BundledScenario : public ::testing::TestWithParam<std::string> {};

TEST_P(BundledScenario, PassesOnTheSimulator) {
  if (sanitized && !GetParam().ends_with("/node-loss.yaml")) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario scenario = scenario::load_scenario(GetParam());
  const auto& drivers = scenario.drivers;
  if (!drivers.empty() && std::find(drivers.begin(), drivers.end(), scenario::DriverName::sim) == drivers.end()) GTEST_SKIP() << "for clusters that are there";
  const Recorded recorded = run(std::move(scenario), 1);
  const check::Judgement judgement = check::judge(recorded.texts, GetParam());
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

std::string test_name(const ::testing::TestParamInfo<std::string>& info) {
  std::string name = std::filesystem::path(info.param).stem().string();
  std::replace(name.begin(), name.end(), '-', '_');
  return name;
}

std::vector<std::string> passing_scenarios(bool are_long) {
  std::vector<std::string> files = scenario::find_passing_scenarios(SKIDPAD_SOURCE_DIR "/scenarios");
  std::erase_if(files, [are_long](const std::string& file) { return takes_long(file) != are_long; });
  return files;
}

INSTANTIATE_TEST_SUITE_P(Conformance, BundledScenario, ::testing::ValuesIn(passing_scenarios(false)), test_name);
INSTANTIATE_TEST_SUITE_P(Long, BundledScenario, ::testing::ValuesIn(passing_scenarios(true)), test_name);

/// Small enough for hundreds of runs: one node that is all planes, two workers, one of which is away for a while.
std::string small() { return SKIDPAD_SOURCE_DIR "/harness/cli/testdata/small.yaml"; }

/// The first line that differs, for people.
std::string first_difference(const std::string& a, const std::string& b) {
  std::size_t begin = 0;
  while (begin < a.size() && begin < b.size()) {
    const std::size_t end_a = std::min(a.find('\n', begin), a.size());
    const std::size_t end_b = std::min(b.find('\n', begin), b.size());
    if (a.substr(begin, end_a - begin) != b.substr(begin, end_b - begin)) {
      return "first: " + a.substr(begin, end_a - begin) + "\nsecond: " + b.substr(begin, end_b - begin);
    }
    begin = end_a + 1;
  }
  return a.size() == b.size() ? "" : "one is longer";
}

/// The texts of work(0), ..., work(count - 1), done by as many processes as there are cores: a simulated world is one thread's.
/// What a process that died was about to do gives no text.
std::vector<std::optional<std::string>> in_processes(std::size_t count, const std::function<std::string(std::size_t)>& work) {
  const std::size_t process_count = std::min<std::size_t>(count, std::max(1U, std::thread::hardware_concurrency()));
  std::vector<int> readers;
  std::vector<pid_t> children;
  for (std::size_t rank = 0; rank < process_count; ++rank) {
    int ends[2];
    if (::pipe(ends) != 0) throw std::runtime_error("no pipe");
    const pid_t child = ::fork();
    if (child < 0) throw std::runtime_error("no process");
    if (child == 0) {
      ::close(ends[0]);
      FILE* out = ::fdopen(ends[1], "w");
      for (std::size_t index = rank; index < count; index += process_count) {
        std::fprintf(out, "%s\n", Json::array({index, work(index)}).dump().c_str());
        std::fflush(out);
      }
      ::_exit(0);
    }
    ::close(ends[1]);
    readers.push_back(ends[0]);
    children.push_back(child);
  }
  std::vector<std::optional<std::string>> texts(count);
  for (std::size_t rank = 0; rank < process_count; ++rank) {
    FILE* in = ::fdopen(readers[rank], "r");
    char* line = nullptr;
    std::size_t capacity = 0;
    while (::getline(&line, &capacity, in) > 0) {
      const Json told = Json::parse(line);
      texts.at(told[0].get<std::size_t>()) = told[1].get<std::string>();
    }
    std::free(line);
    std::fclose(in);
    ::waitpid(children[rank], nullptr, 0);
  }
  return texts;
}

/// Runs a seed twice. The digest; behind it, after a blank, what is wrong.
std::string digest_of_equal_runs(std::uint64_t seed) {
  const Recorded first = run(scenario::load_scenario(small()), seed);
  const Recorded second = run(scenario::load_scenario(small()), seed);
  std::string told = std::to_string(first.digest);
  if (first.digest != second.digest) told += " the digests differ";
  for (const auto& [name, text] : {std::pair("trace", &history::RunTexts::trace), std::pair("history", &history::RunTexts::history), std::pair("metrics", &history::RunTexts::metrics)}) {
    const std::string difference = first_difference(first.texts.*text, second.texts.*text);
    if (!difference.empty()) told += std::string(" ") + name + " differs: " + difference;
  }
  const check::Judgement judgement = check::judge(first.texts, "seed " + std::to_string(seed));
  if (judgement.verdict != check::Verdict::pass) told += " " + reasons(judgement);
  return told;
}

TEST(SimulatedRun, OfOneSeedIsTheSameToTheByteAndPasses) {
  std::set<std::string> digests;
  const auto told = in_processes(seed_count, [](std::size_t index) { return digest_of_equal_runs(index + 1); });
  for (std::size_t index = 0; index < told.size(); ++index) {
    ASSERT_TRUE(told[index]) << "the process that ran seed " << index + 1 << " died";
    EXPECT_EQ(told[index]->find(' '), std::string::npos) << "seed " << index + 1 << ": " << *told[index];
    digests.insert(*told[index]);
  }
  EXPECT_EQ(digests.size(), seed_count) << "different seeds must give different runs";
}

/// A healer that is up, leads, and never acts.
runtime::Task<int> idle_healer(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  arguments.push_back("--paused=true");
  return controllers::node_healer::node_healer_main(runtime, std::move(arguments));
}

std::string node_loss() { return std::string(SKIDPAD_SOURCE_DIR) + "/scenarios/conformance/node-loss.yaml"; }

TEST(SimulatedRun, BlamesNoControllerForAMachineThatItsWitnessOrdered) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario late = scenario::load_scenario(node_loss());
  late.faults.resize(1);
  scenario::Fault& fault = late.faults.front();
  fault.kind = scenario::fault_kind("machines_late");
  fault.settings = language::default_settings(fault.kind->keys);
  fault.duration = language::TimeSpan{std::chrono::seconds(1)};
  late.expect = scenario::Expect{};
  late.expect.guarantees = {"nothing_left_behind"};
  late.deadline = language::TimeSpan{std::chrono::minutes(10)};
  const Recorded recorded = run(late, 1);
  const check::Judgement judgement = check::judge(recorded.texts, "late");
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

TEST(PlantedBug, AHealerThatDoesNothingFailsNodeLoss) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  Programs instead;
  instead["node-healer"] = idle_healer;
  const Recorded recorded = run(scenario::load_scenario(node_loss()), 1, std::move(instead));
  const check::Judgement judgement = check::judge(recorded.texts, "planted");
  EXPECT_EQ(judgement.verdict, check::Verdict::fail);
  EXPECT_EQ(named(judgement, "nodes_replaced_exactly").verdict, check::Verdict::fail);
}

/// Deletes what runs on nodes that are to be replaced, instead of asking for its eviction.
runtime::Task<void> delete_pods_of_unwanted_nodes(runtime::Runtime& runtime, std::string kubeconfig) {
  auto config = client::kubeconfig_of(runtime, kubeconfig);
  client::KubernetesClient api(runtime, std::move(config.value()));
  for (;;) {
    co_await runtime.sleep_for(std::chrono::milliseconds(100));
    auto nodes = co_await api.list_all(client::types::nodes);
    if (!nodes) continue;
    for (const client::ObjectPointer& node : nodes.value().items) {
      if (!client::annotations_of(*node).contains("skidpad.dev/remediate")) continue;
      client::ListOptions there;
      there.namespace_name = "default";
      there.field_selector = "spec.nodeName=" + client::name_of(*node);
      auto pods = co_await api.list_all(client::types::pods, std::move(there));
      if (!pods) continue;
      for (const client::ObjectPointer& pod : pods.value().items) (void)co_await api.remove(client::types::pods, "default", client::name_of(*pod));
    }
  }
}

runtime::Task<int> hasty_drainer(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  runtime::TaskGroup beside(runtime.stop());
  constexpr std::string_view flag = "--kubeconfig=";
  for (const std::string& argument : arguments) {
    if (argument.starts_with(flag)) beside.spawn("drain", delete_pods_of_unwanted_nodes(runtime, argument.substr(flag.size())));
  }
  const int code = co_await controllers::node_healer::node_healer_main(runtime, std::move(arguments));
  beside.request_stop();
  co_await beside.join();
  co_return code;
}

/// Its pods are Ready a second after they were begun, and not at once.
runtime::Task<int> slow_workload(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  co_await runtime.sleep_for(std::chrono::seconds(1));
  co_return co_await driver::sim::bundled_programs().at("workload")(runtime, std::move(arguments));
}

TEST(PlantedBug, ADrainerThatDeletesPodsInsteadOfEvictingThemBreaksTheirBudget) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  const auto budget_with = [](runtime::sim::SimProgram healer) {
    Programs instead;
    instead["workload"] = slow_workload;
    instead["node-healer"] = std::move(healer);
    const Recorded recorded = run(scenario::load_scenario(SKIDPAD_SOURCE_DIR "/scenarios/conformance/worker-replaced-on-request.yaml"), 1, std::move(instead));
    return named(check::judge(recorded.texts, "planted"), "disruption_budget_kept");
  };
  const check::Guarantee kept = budget_with(controllers::node_healer::node_healer_main);
  EXPECT_EQ(kept.verdict, check::Verdict::pass) << kept.reason;
  const check::Guarantee broken = budget_with(hasty_drainer);
  EXPECT_EQ(broken.verdict, check::Verdict::fail) << broken.reason;
}

TEST(PlantedBug, ADrainThatDoesNotAskTheBudgetIsFound) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario drained = scenario::load_scenario(std::string(SKIDPAD_SOURCE_DIR) + "/scenarios/conformance/drained-worker-refilled.yaml");
  drained.faults.front().settings.set("careless", true);
  const Recorded recorded = run(drained, 1);
  EXPECT_EQ(named(check::judge(recorded.texts, "planted"), "disruption_budget_kept").verdict, check::Verdict::fail);
}

/// A controller-manager that looks at nodes so seldom that it does not see one go.
runtime::Task<int> blind_controller_manager(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  for (std::string& argument : arguments) {
    if (argument.starts_with("--node-monitor-grace-period=")) argument = "--node-monitor-grace-period=1h";
  }
  return driver::sim::bundled_programs().at("kube-controller-manager")(runtime, std::move(arguments));
}

TEST(PlantedBug, AControllerManagerThatDoesNotSeeALostNodeFailsNodeLoss) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  Programs instead;
  instead["kube-controller-manager"] = blind_controller_manager;
  const Recorded recorded = run(scenario::load_scenario(node_loss()), 1, std::move(instead));
  const check::Judgement judgement = check::judge(recorded.texts, "planted");
  EXPECT_EQ(judgement.verdict, check::Verdict::fail);
  EXPECT_EQ(named(judgement, "detected_in_time").verdict, check::Verdict::fail);
}

/// A healer that begins with an empty memory whenever it is started.
runtime::Task<int> forgetful_healer(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  constexpr std::string_view flag = "--kubeconfig=";
  for (const std::string& argument : arguments) {
    if (!argument.starts_with(flag)) continue;
    auto config = client::kubeconfig_of(runtime, argument.substr(flag.size()));
    client::KubernetesClient api(runtime, std::move(config.value()));
    auto state = co_await api.get(client::types::config_maps, "kube-system", "node-healer-state");
    if (!state) continue;
    state.value()["data"]["state.json"] = controllers::node_healer::to_json({}).dump();
    (void)co_await api.update(client::types::config_maps, std::move(state.value()));  // a conflict: another one has just forgotten it
  }
  co_return co_await controllers::node_healer::node_healer_main(runtime, std::move(arguments));
}

/// How a run in which healers die ends, compared with the same one without their deaths.
check::Guarantee end_after_deaths(const Recorded& with_deaths, const Programs& instead) {
  scenario::Scenario calm = scenario::load_scenario(conformance("healers-die-in-turn"));
  calm.faults.resize(1);
  const Recorded without = run(std::move(calm), 1, instead);
  return check::check_same_end(history::decode_run(with_deaths.texts, "with"), history::decode_run(without.texts, "without"));
}

TEST(PlantedBug, AHealerThatForgetsWhatItBeganIsFoundWhenLeadersDieInTurn) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  Programs instead;
  instead["node-healer"] = forgetful_healer;
  const Recorded recorded = run(scenario::load_scenario(conformance("healers-die-in-turn")), 1, instead);
  const check::Judgement judgement = check::judge(recorded.texts, "planted");
  EXPECT_EQ(named(judgement, "faults_made").verdict, check::Verdict::pass) << reasons(judgement);
  EXPECT_EQ(named(judgement, "nodes_replaced_exactly").verdict, check::Verdict::fail) << reasons(judgement);
  const check::Guarantee end = end_after_deaths(recorded, instead);
  EXPECT_EQ(end.verdict, check::Verdict::fail) << end.reason;
}

TEST(LongSameEnd, HoldsForAHealerWhoseLeadersDieInTurn) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  const check::Guarantee end = end_after_deaths(run(scenario::load_scenario(conformance("healers-die-in-turn")), 1), {});
  EXPECT_EQ(end.verdict, check::Verdict::pass) << end.reason;
}

TEST(Trigger, SetsAFaultOffAtTheSameEventForEqualSeeds) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  const scenario::Scenario wanted = scenario::load_scenario(conformance("eviction-changes-hands"));
  const Recorded once = run(wanted, 3);
  EXPECT_EQ(once.texts.trace, run(wanted, 3).texts.trace);
  const check::Judgement judgement = check::judge(once.texts, "triggered");
  ASSERT_EQ(judgement.faults.size(), 3u);
  ASSERT_TRUE(judgement.faults[1].trigger);
  EXPECT_EQ(judgement.faults[1].trigger->when, "node_not_ready");
  EXPECT_EQ(judgement.faults[1].trigger->seen, "Node/" + judgement.faults[0].targets.front());
}

TEST(Trigger, ThatDoesNotComeLeavesTheRunUnknownAndTheRestJudged) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario wanted = scenario::load_scenario(node_loss());
  scenario::Fault late = wanted.faults.front();
  late.name = "late";
  late.at.reset();
  late.when = "leader_changed:kube_scheduler";
  wanted.faults.push_back(late);
  late.name = "later";
  wanted.faults.push_back(late);
  wanted.blast_radius.nodes = 3;
  const check::Judgement judgement = check::judge(run(std::move(wanted), 1).texts, "in vain");
  EXPECT_EQ(judgement.verdict, check::Verdict::unknown) << reasons(judgement);
  EXPECT_EQ(named(judgement, "faults_made").evidence.size(), 2u);
  EXPECT_EQ(named(judgement, "recovery_within_limit").verdict, check::Verdict::pass) << reasons(judgement);
}

/// Wipes what the operator knows of its cluster once that has failed, as if it had never been.
runtime::Task<void> forget_what_failed(runtime::Runtime& runtime, std::string kubeconfig) {
  const client::ResourceType clusters{"etcd.database.coreos.com", "v1beta2", "etcdclusters", "EtcdCluster", client::Scope::namespaced};
  auto config = client::kubeconfig_of(runtime, kubeconfig);
  client::KubernetesClient api(runtime, std::move(config.value()));
  for (;;) {
    co_await runtime.sleep_for(std::chrono::seconds(1));
    auto cluster = co_await api.get(clusters, "kube-system", "data");
    if (!cluster || runtime::text_at(cluster.value(), {"status", "phase"}) != "Failed") continue;
    const Json no_notes = {{"data", nullptr}};
    (void)co_await api.patch(client::types::config_maps, "kube-system", "data-identity", client::PatchType::merge, no_notes);
    cluster.value()["status"] = Json::object();
    (void)co_await api.update_status(clusters, std::move(cluster.value()));
  }
}

runtime::Task<int> forgetful_operator(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  runtime::TaskGroup beside(runtime.stop());
  constexpr std::string_view flag = "--kubeconfig=";
  for (const std::string& argument : arguments) {
    if (argument.starts_with(flag)) beside.spawn("forget", forget_what_failed(runtime, argument.substr(flag.size())));
  }
  const int code = co_await controllers::etcd_operator::etcd_operator_main(runtime, std::move(arguments));
  beside.request_stop();
  co_await beside.join();
  co_return code;
}

TEST(PlantedBug, AnOperatorThatBeginsEmptyWhereAllDataIsGoneIsFound) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  Programs instead;
  instead["etcd-operator"] = forgetful_operator;
  const check::Judgement judgement = check::judge(run(scenario::load_scenario(conformance("managed-etcd-nothing-left")), 1, std::move(instead)).texts, "planted");
  EXPECT_EQ(named(judgement, "no_needless_recovery").verdict, check::Verdict::fail) << reasons(judgement);
}

/// A bootstrapper that leaves etcd with its first member.
runtime::Task<int> unmoved_bootstrapper(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  std::erase_if(arguments, [](const std::string& argument) { return argument.starts_with("--boot-etcd="); });
  return controllers::bootstrapper::bootstrapper_main(runtime, std::move(arguments));
}

TEST(PlantedBug, AnEtcdThatStaysWithItsFirstMemberIsFound) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  Programs instead;
  instead["skidpad-bootstrap"] = unmoved_bootstrapper;
  const check::Judgement judgement = check::judge(run(scenario::load_scenario(conformance("etcd-moves-into-pods")), 1, std::move(instead)).texts, "planted");
  EXPECT_EQ(judgement.verdict, check::Verdict::fail) << reasons(judgement);
  EXPECT_NE(named(judgement, "etcd_handed_over").verdict, check::Verdict::pass);
}

/// With its controller-manager away from the moment on in which a node is lost, nobody marks the rest of that node's pods.
TEST(PlantedBug, PodsThatNobodyMarksOnALostNodeAreFound) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  scenario::Scenario halfway = scenario::load_scenario(conformance("controller-manager-dies-over-lost-node"));
  halfway.topology.etcd = halfway.topology.control_plane = 1;
  halfway.workload.deployments.front().replicas = 20;
  halfway.faults.back().duration = scenario::TimeSpan(std::chrono::minutes(4));
  const check::Judgement judgement = check::judge(run(std::move(halfway), 1).texts, "planted");
  EXPECT_EQ(named(judgement, "lost_nodes_serve_nothing").verdict, check::Verdict::fail) << reasons(judgement);
}

/// With etcd's revision back where the snapshot had it, kubelets wait for news that they have long had (Kubernetes issue 131115).
TEST(RealBug, PodsThatOutliveARestoreAreFound) {
  if (sanitized) GTEST_SKIP() << "run by the ordinary build";
  const scenario::Scenario restored = scenario::load_scenario(SKIDPAD_SOURCE_DIR "/scenarios/regression/pods-outlive-restore.yaml");
  const check::Judgement judgement = check::judge(run(restored, 1).texts, "restored");
  EXPECT_EQ(named(judgement, "no_unknown_pod_runs").verdict, check::Verdict::fail) << named(judgement, "no_unknown_pod_runs").reason << reasons(judgement);
}

}  // namespace
}  // namespace skidpad::cli
