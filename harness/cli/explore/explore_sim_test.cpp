// Variations of scenarios: that they are what they promise to be, that a forked cluster is the one that a run makes, and that a planted
// mistake is found.

#include <signal.h>
#include <unistd.h>

#include <chrono>
#include <filesystem>
#include <fstream>
#include <span>

#include "controllers/node_healer/node_healer.hpp"
#include "harness/check/testing/story.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/changes_of_mind.hpp"
#include "harness/explore/side_faults.hpp"
#include "harness/explore/other_cluster.hpp"
#include "harness/explore/real/explorer.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/explore/varier.hpp"
#include "harness/runtime/run_count_testing.hpp"
#include "harness/runtime/sha256.hpp"
#include "harness/scenario/triggers.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::cli {
namespace {

using explore::ExperimentOptions;
using explore::ExperimentResult;
using explore::Variation;
using explore::Varier;
using runtime::Random;
using scenario::Scenario;
using namespace std::chrono_literals;

constexpr const char* varied[] = {"node-loss", "healer-frozen", "managed-etcd-disk-lost", "one-control-plane-node-lost",
                                  "worker-partition"};

Varier varier_of(const Scenario& scenario) { return {scenario, explore::plan_experiment(scenario, {}).timer_value}; }

TEST(Varier, GivesSensibleScenariosOfTheSameCluster) {
  for (const char* name : varied) {
    const Scenario scenario = scenario::load_scenario(conformance(name));
    const Varier varier = varier_of(scenario);
    const Scenario& base = varier.base().scenario;
    Random random(7), again(7);
    Variation variation = varier.base(), same = varier.base();
    for (int round = 0; round < runtime::run_count(12, 200); ++round) {
      variation = round % 4 == 0 ? varier.vary(varier.base(), random) : varier.vary(variation, random);
      same = round % 4 == 0 ? varier.vary(varier.base(), again) : varier.vary(same, again);
      const Scenario& it = variation.scenario;
      EXPECT_TRUE(it == same.scenario);
      EXPECT_TRUE(it.topology == base.topology && it.controllers == base.controllers && it.workload == base.workload);
      EXPECT_TRUE(scenario::parse_scenario(scenario::write_scenario(it), it.name + ".yaml") == it) << scenario::write_scenario(it);
    }
    const std::string text = scenario::write_short_scenario(variation.scenario);
    EXPECT_TRUE(scenario::parse_scenario(text, variation.scenario.name + ".yaml") == variation.scenario) << text;
    EXPECT_LE(text.size(), scenario::write_scenario(variation.scenario).size());
  }
}

TEST(Varier, KeepsTheRestartThatBringsADeletedNodeBack) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("healer-event-and-lease-unwritten")));
  Random random(1);
  const auto restarts_kubelet = [](const scenario::Fault& fault) {
    return fault.kind->word == "kill_process" && fault.process == "kubelet";
  };
  for (int draw = 0; draw < 300; ++draw) {
    ASSERT_TRUE(std::ranges::any_of(varier.vary(varier.base(), random).scenario.faults, restarts_kubelet)) << draw;
  }
}

TEST(Varier, NeverLosesMoreWorkersAtOnceThanTheFuseAllows) {
  for (const auto& [name, allowed] : {std::pair("healer-crash", 1), std::pair("two-nodes-lost", 2)}) {
    const Varier varier = varier_of(scenario::load_scenario(conformance(name)));
    Random random(3);
    for (int round = 0; round < 300; ++round) {
      const Scenario scenario = varier.vary(varier.vary(varier.base(), random), random).scenario;
      std::uint32_t lost = 0;
      for (const scenario::Fault& fault : scenario.faults) {
        if (fault.when == scenario::recovered) lost = 0;
        const bool is_loss = fault.kind->word == "delete_node" || fault.kind->word == "destroy_machine" ||
                             (fault.kind->word == "power_off" && !fault.duration);
        if (is_loss) lost += fault.target.choice == language::Target::Choice::one ? fault.target.count : 1;
        EXPECT_LE(lost, allowed) << scenario::write_short_scenario(scenario);
      }
    }
  }
}

TEST(Varier, LetsNoHealerWaitSoLongForMachinesThatItGivesUp) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("replacements-fail")));
  const auto wait_of = [](const Scenario& scenario) { return scenario.faults.front().duration->fixed; };
  const scenario::Fault& first = varier.base().scenario.faults.front();
  ASSERT_EQ(first.kind->word, "no_new_machines");
  Random random(3);
  bool is_ever_shorter = false;
  for (int round = 0; round < 300; ++round) {
    const Scenario scenario = varier.vary(varier.base(), random).scenario;
    if (scenario.faults.front().kind != first.kind) continue;
    EXPECT_LE(wait_of(scenario), wait_of(varier.base().scenario));
    is_ever_shorter = is_ever_shorter || wait_of(scenario) < wait_of(varier.base().scenario);
  }
  EXPECT_TRUE(is_ever_shorter);
}

TEST(Varier, StrandsNoWorkerThatIsToBeLeftAlone) {
  Scenario scenario = scenario::load_scenario(conformance("returned-worker-lost"));
  ASSERT_FALSE(explore::strands_worker(scenario));
  const Varier varier = varier_of(scenario);
  Random random(3);
  for (int round = 0; round < 60; ++round) EXPECT_FALSE(explore::strands_worker(varier.vary(varier.base(), random).scenario));
  std::erase_if(scenario.faults, [](const scenario::Fault& fault) { return fault.process == "kubelet"; });
  EXPECT_TRUE(explore::strands_worker(scenario));
}

TEST(Varier, BringsNoRetiredWorkerBack) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("worker-retired-unwatched")));
  Random random(3);
  for (int round = 0; round < 300; ++round) {
    const Variation variation = varier.vary(varier.base(), random);
    for (const std::string& change : variation.changes) EXPECT_FALSE(change.ends_with("instead of destroy_machine"));
  }
}

TEST(Varier, LeavesNoWorkerAloneUntilItsNodeIsDeleted) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("worker-retired-unwatched")));
  const auto timer_value = explore::plan_experiment(varier.base().scenario, {}).timer_value;
  const auto length_of_mark = [&](const Variation& variation) {
    return language::resolve(variation.scenario.faults.at(4).duration.value(), timer_value);
  };
  Random random(3);
  for (int stretched = 0; stretched < 8;) {
    const Variation variation = varier.vary(varier.base(), random);
    if (variation.changes.empty() || !variation.changes.front().starts_with("mark_node for")) continue;
    EXPECT_LE(length_of_mark(variation), length_of_mark(varier.base()));
    ++stretched;
  }
}

TEST(Varier, SendsStormsOverARealEtcdAndTakesItBackOnlyWhereThereIsAnOlderOne) {
  Scenario scenario = scenario::load_scenario(conformance("etcd-member-loss"));
  scenario.workload.traffic.front().kind = scenario::TrafficKind::etcd;
  for (const std::string older : {"", "3.4.23"}) {
    const Varier varier(scenario, explore::plan_experiment(scenario, {}).timer_value, false, older);
    Random random(3);
    std::size_t storms = 0, ways_back = 0;
    for (int round = 0; round < 40; ++round) {
      const Variation variation = varier.vary(varier.base(), random);
      storms += variation.changes.at(0).starts_with("a burst") && variation.scenario.faults.size() >= scenario.faults.size() + 6 ? 1 : 0;
      for (const scenario::Fault& fault : variation.scenario.faults) ways_back += fault.settings.text("release") == "3.4.23" ? 1 : 0;
      EXPECT_TRUE(scenario::parse_scenario(scenario::write_short_scenario(variation.scenario), scenario.name + ".yaml") ==
                  variation.scenario);
    }
    EXPECT_GE(storms, 20U);
    EXPECT_EQ(ways_back > 0, !older.empty());
  }
}

TEST(Varier, TakesASmallClusterWhereOnlyWorkersAreHit) {
  EXPECT_EQ(explore::small_cluster(scenario::load_scenario(conformance("node-loss"))).scenario.topology.control_plane, 1);
  for (const char* name : {"managed-etcd-disk-lost", "one-control-plane-node-lost"}) {
    const Scenario scenario = scenario::load_scenario(conformance(name));
    EXPECT_TRUE(explore::small_cluster(scenario).scenario == scenario) << name;
  }
}

bool same_but_for_target(scenario::Fault one, const scenario::Fault& other) {
  one.target = other.target;
  return one == other;
}

TEST(OtherCluster, LetsNoWrongClockSignCertificates) {
  Random random(5);
  for (const auto& [name, may_get_tls] :
       {std::pair("managed-etcd-single-backup", true), std::pair("managed-etcd-single-backup-misdated", false)}) {
    const Scenario scenario = scenario::load_scenario(conformance(name));
    bool got_tls = false;
    for (int round = 0; round < 40; ++round) {
      got_tls = got_tls || explore::draw_other_cluster(scenario, true, random).scenario.controllers.managed_etcd()->tls;
    }
    EXPECT_EQ(got_tls, may_get_tls) << name;
  }
}

TEST(OtherCluster, HasTheSameFaultsAndIsAScenarioThatCanBeWrittenDown) {
  std::set<std::string> told;
  Random random(5);
  for (const char* name : {"node-loss", "managed-etcd-disk-lost", "etcd-member-loss", "everything-destroyed-snapshot-left"}) {
    const Scenario scenario = scenario::load_scenario(conformance(name));
    for (int round = 0; round < 40; ++round) {
      const explore::OtherCluster other = explore::draw_other_cluster(scenario, round % 2 == 0, random);
      EXPECT_TRUE(std::ranges::equal(other.scenario.faults, scenario.faults, same_but_for_target));
      EXPECT_EQ(other.scenario == scenario, other.changes.empty());
      EXPECT_TRUE(scenario::parse_scenario(scenario::write_short_scenario(other.scenario), scenario.name + ".yaml") == other.scenario)
          << scenario::write_short_scenario(other.scenario);
      if (scenario.topology.hosting == scenario::Hosting::self_hosted) {
        EXPECT_TRUE(other.scenario.expect == scenario.expect) << "writes are lost with the snapshot, and rightly so";
      }
      told.insert(other.changes.begin(), other.changes.end());
    }
  }
  for (const char* change : {"with one control-plane node", "with one etcd member", "with separated planes", "with 6 workers",
                             "with etcd --snapshot-count=100"}) {
    EXPECT_TRUE(told.contains(change)) << change;
  }
}

TEST(SideFaults, OfOneSwarmAreOfSomeKindsAndOfAnotherOfOthers) {
  const Scenario scenario = scenario::load_scenario(conformance("node-loss"));
  const auto timer_value = explore::plan_experiment(scenario, {}).timer_value;
  Random random(1);
  std::set<std::string_view> all;
  std::size_t most = 0;
  for (std::uint64_t swarm = 1; swarm <= 8; ++swarm) {
    std::set<std::string_view> kinds;
    for (int round = 0; round < 300; ++round) kinds.insert(explore::draw_side_fault(scenario, timer_value, swarm, random).kind->word);
    most = std::max(most, kinds.size());
    all.insert(kinds.begin(), kinds.end());
  }
  EXPECT_LT(most, all.size());
}

TEST(RoundOrder, GoRoundWithOtherControllersInARowAndGiveTheCostlyOnlyOne) {
  std::vector<Scenario> varied, unvaried{scenario::load_scenario(conformance("authorities-renewed"))};
  for (const char* name : {"node-loss", "healer-frozen", "managed-etcd-disk-lost", "managed-etcd-scale"}) {
    varied.push_back(scenario::load_scenario(conformance(name)));
  }
  explore::RoundOrder rounds(varied, unvaried, 3);
  std::vector<explore::Round> taken(17);
  std::generate(taken.begin(), taken.end(), [&rounds] { return rounds.next(); });
  EXPECT_NE(taken[0].scenario->controllers.runs("node_healer"), taken[1].scenario->controllers.runs("node_healer"));
  std::map<std::string, int> counts;
  for (const explore::Round& round : taken) {
    const int before = counts[round.scenario->name]++;
    EXPECT_EQ(round.is_as_written(), &round < &taken[5]);
    EXPECT_EQ(round.is_as_written(), before == 0);
    EXPECT_EQ(round.is_first, before == 1);
    EXPECT_EQ(round.ends_with_fault_profiles, before == 1 || before == 2);
  }
  for (const Scenario& scenario : varied) EXPECT_EQ(counts[scenario.name], 4);
  EXPECT_EQ(counts["authorities-renewed"], 1);
  EXPECT_GT(taken.back().work, taken[5].work);
}

TEST(Varier, HasNoOtherEndsWhereTheLastRoundFollowsARecoveryAtOnce) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("replacements-fail-after-success")));
  Random random(1);
  EXPECT_EQ(varier.with_other_ends(varier.base(), 4, random).size(), 1);
}

TEST(Varier, LosesNoWorkerSoOftenThatTheHealerGivesItUp) {
  Scenario scenario = scenario::load_scenario(conformance("healer-answers-lost"));
  scenario.faults.front().target = language::parse_target("worker_0").value.value();
  const Varier varier = varier_of(scenario);
  Random random(1);
  std::ptrdiff_t most = 0;
  for (int round = 0; round < 200; ++round) {
    const Variation varied = varier.vary(varier.vary(varier.base(), random), random);
    most = std::max(most, std::ranges::count_if(varied.scenario.faults,
                                                [](const scenario::Fault& fault) { return fault.kind->word == "destroy_machine"; }));
  }
  EXPECT_EQ(most, 5);
}

TEST(Shrinker, EndsWithWhatMattersAlone) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("node-loss")));
  Random random(3);
  Variation long_one = varier.base();
  while (long_one.scenario.faults.size() < 8) long_one = varier.vary(long_one, random);
  const auto fails = [](const Scenario& scenario) {  // at the second loss
    return std::count_if(scenario.faults.begin(), scenario.faults.end(),
                         [](const scenario::Fault& fault) { return fault.kind->word == "destroy_machine"; }) >= 2;
  };
  while (!fails(long_one.scenario)) long_one = varier.vary(varier.base(), random);
  explore::Shrinker shrinker(long_one.scenario, explore::plan_experiment(long_one.scenario, {}).timer_value);
  while (const auto next = shrinker.next()) shrinker.tried(fails(*next));
  EXPECT_EQ(shrinker.smallest().faults.size(), 2);
  EXPECT_TRUE(fails(shrinker.smallest()));
  EXPECT_LT(shrinker.tries(), 200);
}

TEST(Shrinker, NeedsAFewRunsForEachFaultThatMatters) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("node-loss")));
  Scenario long_one = varier.base().scenario;
  for (int index = 0; index < 31; ++index) {
    long_one.faults.push_back(
        explore::optional_fault("kill_process", "one_control_plane", index == 7 || index == 20 ? "kube_scheduler" : "kubelet"));
    long_one.faults.back().after = explore::rounded(100ms);
  }
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value);
  while (shrinker.smallest().faults.size() > 2) {
    const std::vector<scenario::Fault> faults = shrinker.next().value().faults;
    shrinker.tried(
        std::count_if(faults.begin(), faults.end(), [](const scenario::Fault& fault) { return fault.process == "kube_scheduler"; }) == 2);
  }
  EXPECT_LE(shrinker.tries(), 25);
}

TEST(Shrinker, LeavesOutAKindOfTroubleInAllRoundsAtOnce) {
  Scenario long_one = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  long_one.faults.clear();
  for (int index = 0; index < 16; ++index) {
    long_one.faults.push_back(explore::optional_fault("kill_process", "one_control_plane", index % 2 == 0 ? "kube_scheduler" : "kubelet"));
  }
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value);
  while (shrinker.smallest().faults.size() > 8) {
    const std::vector<scenario::Fault> faults = shrinker.next().value().faults;
    shrinker.tried(
        std::count_if(faults.begin(), faults.end(), [](const scenario::Fault& fault) { return fault.process == "kube_scheduler"; }) == 8);
  }
  EXPECT_LE(shrinker.tries(), 2);
}

TEST(Shrinker, TriesTheFirstRoundAloneEarly) {
  Scenario long_one = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  long_one.faults.assign(20, explore::optional_fault("kill_process", "one_control_plane", "kubelet"));
  long_one.faults.front().process = "kube_scheduler";
  for (std::size_t index = 4; index < long_one.faults.size(); index += 4) long_one.faults[index].when = scenario::recovered;
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value);
  while (shrinker.smallest().faults.size() > 4) shrinker.tried(shrinker.next().value().faults.front().process == "kube_scheduler");
  EXPECT_EQ(shrinker.tries(), 2);
}

TEST(Shrinker, LeavesOutWholeRoundsAndKnowsWhetherItIsDone) {
  Scenario long_one = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  long_one.faults.assign(24, explore::optional_fault("kill_process", "one_control_plane", "kubelet"));
  for (std::size_t index = 3; index < long_one.faults.size(); index += 3) long_one.faults[index].when = scenario::recovered;
  for (const std::size_t index : {12, 13, 14}) long_one.faults[index].process = "kube_scheduler";
  const auto fails = [](const Scenario& scenario) {
    return std::ranges::count(scenario.faults, "kube_scheduler", &scenario::Fault::process) == 3;
  };
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value);
  while (shrinker.smallest().faults.size() > 3) shrinker.tried(fails(shrinker.next().value()));
  EXPECT_LE(shrinker.tries(), 12);
  EXPECT_TRUE(shrinker.may_leave_more_out());
  while (const auto next = shrinker.next()) shrinker.tried(fails(*next));
  EXPECT_FALSE(shrinker.may_leave_more_out());
}

TEST(Shrinker, LeavesOutFaultsThatWereNotMadeAtOnce) {
  Scenario long_one = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  long_one.faults.assign(20, explore::optional_fault("kill_process", "one_control_plane", "kubelet"));
  check::testing::Story story;
  for (std::size_t index = 3; index < 20; ++index) {
    story.event(history::event_kind::fault_not_made, long_one.faults[index].id(index), Json::object());
  }
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value, 1, explore::calls_hit_in(story.record));
  EXPECT_EQ(shrinker.next().value().faults.size(), 3);
}

TEST(Shrinker, LeavesTheOtherFaultsTheirNodesAndTimes) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("node-loss")));
  Scenario long_one = varier.base().scenario;
  long_one.profile = scenario::ProfileName::sparse;
  long_one.faults.assign(6, explore::optional_fault("kill_process", "any_node", "kubelet"));
  long_one.faults.front().at = explore::rounded(1s);
  for (scenario::Fault& fault : std::span(long_one.faults).subspan(1)) fault.after = explore::rounded(4s);
  explore::Shrinker shrinker(long_one, explore::plan_experiment(long_one, {}).timer_value);
  Scenario later_ones = long_one;
  while (later_ones.faults.size() != 4 || !later_ones.faults.front().name) {
    later_ones = shrinker.next().value();
    shrinker.tried(false);
  }
  const auto faults_of = [](const Scenario& scenario) {
    return history::fault_intervals(history::decode_run(run(scenario, 3).texts, "run").events);
  };
  const auto before = faults_of(long_one), after = faults_of(later_ones);
  ASSERT_EQ(after.size(), 4);
  for (std::size_t index = 0; index < after.size(); ++index) {
    EXPECT_EQ(after[index].targets, before[index + 2].targets) << index;
    EXPECT_LT(std::chrono::abs(after[index].injected - before[index + 2].injected), 2s) << index;
  }
}

// Experiments begin on a cluster that has come through them. A file without them would be another run.
TEST(Shrinker, LeavesTheFaultsOfTheCreationAlone) {
  const Scenario scenario = scenario::load_scenario(conformance("scheduler-and-controller-manager-deleted"));
  ASSERT_TRUE(scenario.faults.front().during);
  explore::Shrinker shrinker(scenario, explore::plan_experiment(scenario, {}).timer_value);
  while (shrinker.next()) shrinker.tried(true);
  EXPECT_LT(shrinker.smallest().faults.size(), scenario.faults.size());
  EXPECT_TRUE(shrinker.smallest().faults.front() == scenario.faults.front());
}

TEST(Shrinker, LeavesNoLossOfDataWithoutItsApproval) {
  const Scenario scenario = scenario::load_scenario(conformance("managed-etcd-recovery-approved"));
  explore::Shrinker shrinker(scenario, explore::plan_experiment(scenario, {}).timer_value);
  while (const auto smaller = shrinker.next()) shrinker.tried(smaller->faults.front().kind->word == "reinstall_machine");
  ASSERT_EQ(shrinker.smallest().faults.size(), 2);
  EXPECT_TRUE(shrinker.smallest().faults.back().settings.flag("approve"));
}

TEST(Shrinker, LeavesNoPassingRequestWithoutItsWithdrawal) {
  for (const char* name : {"upgrade-standalone", "managed-etcd-recovery-approved"}) {
    const Scenario base = scenario::load_scenario(conformance(name));
    const std::vector<explore::ChangeOfMind> changes = explore::changes_of_mind(base);
    ASSERT_FALSE(changes.empty());
    for (const explore::ChangeOfMind& change : changes) {
      Scenario scenario = base;
      scenario.faults.insert(scenario.faults.end(), {change.request, change.withdrawal});
      const auto has_request = [&change](const Scenario& one) {
        return std::ranges::count(one.faults, change.request.settings, &scenario::Fault::settings) > 0;
      };
      explore::Shrinker shrinker(scenario, explore::plan_experiment(scenario, {}).timer_value);
      while (const auto smaller = shrinker.next()) shrinker.tried(has_request(*smaller));
      EXPECT_TRUE(shrinker.smallest().faults.back().settings == change.withdrawal.settings) << change.name;
    }
  }
}

// On real processes a schedule may fail now and then only.
TEST(Shrinker, TriesASmallerOneAsOftenAsWanted) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("node-loss")));
  Random random(3);
  Variation long_one = varier.base();
  while (long_one.scenario.faults.size() < 4) long_one = varier.vary(long_one, random);
  explore::Shrinker shrinker(long_one.scenario, explore::plan_experiment(long_one.scenario, {}).timer_value, 3);
  std::size_t round = 0;
  while (shrinker.next()) shrinker.tried(++round % 3 == 0);  // every third run fails, whatever the schedule
  EXPECT_EQ(shrinker.smallest().faults.size(), 1);
}

TEST(ExperimentResult, OfAVariationThatBrokeOffProvesNothing) {
  for (const char* outcome : {"completed", "error"}) {
    check::testing::Story story;
    for (const char* node : {"worker-1", "worker-2"}) story.event(history::event_kind::remediation, node, {{"state", "started"}});
    story.end();
    story.event(history::event_kind::run_ended, "run", {{"outcome", outcome}});
    const ExperimentResult result = explore::result_of(story.record);
    EXPECT_EQ(result.is_finding(), outcome == std::string_view("completed")) << result.verdict << " " << result.reason;
    EXPECT_TRUE(explore::result_of(story.record, false).is_finding()) << "as it is written";
  }
}

std::string digest_of(const history::RunTexts& texts) {
  return runtime::to_hex(runtime::sha256(texts.trace + texts.history + texts.metrics));
}

TEST(WarmCluster, GivesTheRecordOfARunFromTheStart) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("healer-frozen")));
  Random random(11);
  Scenario disturbed = varier.base().scenario;
  const auto kills_kubelet = [](const scenario::Fault& fault) { return fault.kind->word == "kill_process" && fault.process == "kubelet"; };
  while (!kills_kubelet(disturbed.faults.back()) || disturbed.faults.size() != varier.base().scenario.faults.size() + 1) {
    disturbed = varier.vary(varier.base(), random).scenario;
  }
  const std::vector<Scenario> experiments{varier.base().scenario, disturbed};
  std::vector<ExperimentResult> results;
  ExperimentOptions options;
  options.seed = 5;
  const auto next = [&]() -> std::optional<explore::Experiment> {
    if (results.size() == experiments.size()) return std::nullopt;
    return explore::Experiment{experiments[results.size()], ""};
  };
  EXPECT_EQ(
      explore::try_on_warm_cluster(varier.base().scenario, options, next,
                                   [&](const explore::Experiment&, ExperimentResult result) { results.push_back(std::move(result)); }),
      "");
  ASSERT_EQ(results.size(), experiments.size());
  for (std::size_t index = 0; index < experiments.size(); ++index) {
    EXPECT_EQ(results[index].verdict, "pass") << results[index].reason;
    EXPECT_EQ(results[index].digest, digest_of(run(experiments[index], options.seed).texts));
  }
}

TEST(WarmCluster, OutlivesTheTemplatesOfItsFirstPlan) {
  const Scenario scenario = scenario::load_scenario(conformance("template-refused-flag"));
  std::vector<ExperimentResult> results;
  const auto next = [&] { return results.empty() ? std::optional(explore::Experiment{scenario, ""}) : std::nullopt; };
  EXPECT_EQ(explore::try_on_warm_cluster(
                scenario, {}, next, [&](const explore::Experiment&, ExperimentResult result) { results.push_back(std::move(result)); }),
            "");
  ASSERT_EQ(results.size(), 1);
  EXPECT_EQ(results[0].verdict, "pass") << results[0].reason;
}

TEST(WarmCluster, GoesOnFromARecoveredClusterAsIfItHadComeThereAlone) {
  Scenario scenario = scenario::load_scenario(conformance("node-loss"));
  scenario.profile = scenario::ProfileName::sparse;
  const Varier varier = varier_of(scenario);
  Random random(1);
  const std::vector<Variation> ends = varier.with_other_ends(varier.base(), 4, random);
  ASSERT_EQ(ends.size(), 4);
  explore::Experiment experiment{ends.back().scenario, "", {}, explore::begin_of_last_wave(ends.back().scenario.faults)};
  for (const Variation& end : std::span(ends).first(3)) experiment.branches.push_back(end.scenario);
  std::vector<ExperimentResult> results;
  ExperimentOptions options;
  options.seed = 5;
  const auto next = [&]() { return results.empty() ? std::optional(experiment) : std::nullopt; };
  EXPECT_EQ(
      explore::try_on_warm_cluster(varier.base().scenario, options, next,
                                   [&](const explore::Experiment&, ExperimentResult result) { results.push_back(std::move(result)); }),
      "");
  ASSERT_EQ(results.size(), 1);
  ASSERT_EQ(results[0].branches.size(), 3);
  EXPECT_EQ(results[0].digest, digest_of(run(experiment.scenario, options.seed).texts));
  for (std::size_t index = 0; index < 3; ++index) {
    EXPECT_FALSE(experiment.branches[index] == experiment.scenario);
    EXPECT_EQ(results[0].branches[index].digest, digest_of(run(experiment.branches[index], options.seed).texts))
        << scenario::write_short_scenario(experiment.branches[index]);
  }
}

/// Otherwise what an exploration draws is wasted where a controller happens to be idle.
TEST(Varier, HitsAControllerThatWritesNothing) {
  Scenario idle = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  scenario::Fault fault;
  fault.at = language::TimeSpan(std::chrono::seconds(2));
  fault.kind = scenario::fault_kind("kill_at_write");
  fault.settings = language::default_settings(fault.kind->keys);
  fault.settings.set("if_unwritten", std::string("strike"));
  fault.target = language::parse_target("node_healer_leader").value.value();
  fault.process = "node_healer";
  idle.faults = {fault};
  const check::Judgement judgement = check::judge(run(idle, 1).texts, "idle");
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

/// Only that shows who adds up its absences, and nobody may replace it.
TEST(Varier, SendsOneNodeAwaySeveralTimes) {
  Scenario scenario = scenario::load_scenario(conformance("node-loss"));
  scenario.profile = scenario::ProfileName::sparse;
  const Varier varier = varier_of(scenario);
  const auto is_it = [](const Variation& variation) {
    return variation.scenario.faults.back().target.choice == language::Target::Choice::same_as;
  };
  Random random(1);
  Variation variation = varier.base();
  while (!is_it(variation)) variation = varier.vary(varier.base(), random);
  variation.scenario.faults.erase(variation.scenario.faults.begin());  // the loss of another
  variation.scenario.faults.front().at = std::exchange(variation.scenario.faults.front().after, std::nullopt);
  const history::RunTexts texts = run(variation.scenario, 1).texts;
  const check::Judgement judgement = check::judge(texts, "away");
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  const std::vector<history::FaultInterval> faults = history::fault_intervals(history::decode_run(texts, "away").events);
  ASSERT_GE(faults.size(), 2);
  for (const history::FaultInterval& fault : faults) EXPECT_EQ(fault.targets, faults.front().targets);
  EXPECT_EQ(texts.trace.find("RemediationStarted"), std::string::npos);
}

/// Its successor needs time to lead, and then as much patience as the first. Before that nobody can know that the worker is gone.
TEST(Varier, WaitsForWhoeverWouldNoticeALoss) {
  Scenario unnoticed = varier_of(scenario::load_scenario(conformance("node-loss"))).base().scenario;
  unnoticed.profile = scenario::ProfileName::sparse;
  scenario::Fault fault;
  fault.after = language::TimeSpan(std::chrono::milliseconds(100));
  fault.kind = scenario::fault_kind("kill_process");
  fault.settings = language::default_settings(fault.kind->keys);
  fault.target = language::parse_target("controller_manager_leader").value.value();
  fault.process = "kube_controller_manager";
  unnoticed.faults.push_back(fault);
  const check::Judgement judgement = check::judge(run(unnoticed, 1).texts, "unnoticed");
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  EXPECT_EQ(named(judgement, "machines_match_nodes").verdict, check::Verdict::pass) << reasons(judgement);
}

runtime::Task<bool> has_replaced_a_node(client::KubernetesClient& api) {
  auto nodes = co_await api.list_all(client::types::nodes);
  if (!nodes) co_return false;
  const auto is_replacement = [](const client::ObjectPointer& node) {
    return client::name_of(*node).ends_with("-r1") && client::is_node_ready(*node);
  };
  co_return std::any_of(nodes.value().items.begin(), nodes.value().items.end(), is_replacement);
}

runtime::Task<void> heal(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  (void)co_await controllers::node_healer::node_healer_main(runtime, std::move(arguments));
}

/// Works until the first replacement, and never again: nobody sees that before the second loss.
runtime::Task<int> healer_that_works_once(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  constexpr std::string_view flag = "--kubeconfig=";
  const auto found =
      std::find_if(arguments.begin(), arguments.end(), [flag](const std::string& argument) { return argument.starts_with(flag); });
  client::KubernetesClient api(runtime, client::kubeconfig_of(runtime, found->substr(flag.size())).value());
  runtime::TaskGroup work(runtime.stop());
  bool is_done = co_await has_replaced_a_node(api);
  if (!is_done) work.spawn("healer", heal(runtime, std::move(arguments)));
  while (!is_done) {
    co_await runtime.sleep_for(std::chrono::milliseconds(200));
    is_done = co_await has_replaced_a_node(api);
  }
  co_await work.stop_and_join();
  runtime::Event never;
  co_await never.wait();
  co_return 0;
}

TEST(Varier, ShowsWhatAControllerForgetsAfterTheFirstLoss) {
  const Varier varier = varier_of(scenario::load_scenario(conformance("node-loss")));
  const auto is_second_loss = [](const Variation& variation) {
    return variation.scenario.faults.size() == 2 && variation.scenario.faults[1].when == "recovered";
  };
  Random random(1);
  Variation twice = varier.base();
  while (!is_second_loss(twice)) twice = varier.vary(varier.base(), random);
  const auto judged = [&](Programs instead) { return check::judge(run(twice.scenario, 1, std::move(instead)).texts, "twice"); };
  const check::Judgement sound = judged({}), planted = judged({{"node-healer", healer_that_works_once}});
  EXPECT_EQ(sound.verdict, check::Verdict::pass) << reasons(sound);
  EXPECT_EQ(named(planted, "steady_state_after").verdict, check::Verdict::fail) << reasons(planted);
}

/// Random schedules of ten faults or more, each tried on the simulator.
TEST(Shrinker, MakesLongSchedulesOfAPlantedMistakeAFifth) {
  ExperimentOptions options;
  options.profile = scenario::ProfileName::sparse;
  const ExperimentOptions sound = options;
  options.programs["node-healer"] = healer_that_works_once;
  const Scenario written = explore::small_cluster(scenario::load_scenario(conformance("node-loss"))).scenario;
  const auto timer_value = explore::plan_experiment(written, options).timer_value;
  const Varier varier(written, timer_value);
  Random random(1);
  const std::size_t wanted = runtime::run_count(1, 10);
  std::size_t shrunk = 0, before = 0, after = 0, tries = 0;
  for (int draws = 0; shrunk < wanted && draws < 100; ++draws) {
    Variation variation = varier.base();
    while (variation.scenario.faults.size() < 10) variation = varier.vary(variation, random);
    const ExperimentResult found = explore::try_from_start({variation.scenario}, options);
    if (!found.breaks("steady_state_after")) continue;
    explore::Shrinker shrinker(variation.scenario, timer_value, 1, found.calls_hit);
    while (shrinker.may_leave_more_out()) {
      const ExperimentResult result = explore::try_from_start({shrinker.next().value()}, options);
      shrinker.tried(result.breaks("steady_state_after"), result.calls_hit);
    }
    EXPECT_FALSE(explore::try_from_start({shrinker.smallest()}, sound).is_finding()) << scenario::write_short_scenario(shrinker.smallest());
    ++shrunk;
    before += variation.scenario.faults.size();
    after += shrinker.smallest().faults.size();
    tries += shrinker.tries();
  }
  std::printf("%zu schedules: %zu faults of %zu, after %zu runs\n", shrunk, after, before, tries);
  EXPECT_EQ(shrunk, wanted);
  EXPECT_LE(5 * after, before);
}

/// Its variations are judged without the limits that fit its own faults alone.
TEST(Explorer, FindsWhatOnlyTheScenariosOwnExpectationsShow) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.scenarios.front().expect.nodes_replaced = 2;
  options.experiment.profile = scenario::ProfileName::sparse;
  options.folder = std::filesystem::temp_directory_path() / ("explore-written-" + std::to_string(::getpid()));
  bool is_found = false;
  options.stop_requested = [&] { return is_found; };
  const explore::Exploration all = explore::explore(
      options, [&](const explore::Exploration&, const explore::Finding* found) { is_found = is_found || found != nullptr; });
  ASSERT_EQ(all.findings.size(), 1);
  const explore::Finding& finding = all.findings.front();
  EXPECT_TRUE(finding.is_as_written);
  EXPECT_EQ(finding.failed.front(), "nodes_replaced_exactly");
  EXPECT_TRUE(scenario::load_scenario(finding.file) == options.scenarios.front());
  EXPECT_EQ(check::judge(history::read_run_directory(finding.directory)).verdict, check::Verdict::fail);
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, NamesAFileThatIsThereWhenTheSmallestWasNotRunOftenEnough) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.driver = scenario::DriverName::process;
  options.workers = 1;
  options.tries_each = 3;
  options.shrinking_runs_max = 0;
  options.runs_max = 100;
  options.folder = std::filesystem::temp_directory_path() / ("explore-cut-" + std::to_string(::getpid()));
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment& next,
                               const explore::ExperimentEnded& ended) {
    while (const auto experiment = next()) {
      const bool is_smallest = experiment->scenario.name != "node-loss", fails = experiment->scenario.faults.size() > 1;
      explore::ExperimentResult result;
      result.verdict = fails ? "fail" : "pass";
      if (fails) result.failed = {"steady_state_after"};
      if (is_smallest) {
        std::filesystem::remove_all(experiment->keep_in);
        std::filesystem::create_directory(experiment->keep_in);
      }
      ended(*experiment, std::move(result));
      if (is_smallest) break;
    }
    return std::string();
  };
  const explore::Exploration all = explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {});
  ASSERT_EQ(all.findings.size(), 1);
  EXPECT_TRUE(std::filesystem::exists(all.findings.front().file)) << all.findings.front().file;
  EXPECT_EQ(all.findings.front().failed_again, 1);
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, EndsWhenNoScenarioCanBeTried) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.driver = scenario::DriverName::process;
  options.time = std::chrono::hours(1);
  options.folder = std::filesystem::temp_directory_path() / ("explore-none-" + std::to_string(::getpid()));
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment&, const explore::ExperimentEnded&) {
    return std::string("no root");
  };
  EXPECT_EQ(explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {}).not_tried,
            std::vector<std::string>{"node-loss: no root"});
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, GivesAFindingANameThatScenariosMayHave) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.scenarios.front().name = std::string(62, 'x') + "y";
  options.experiment.profile = scenario::ProfileName::fast;
  options.folder = std::filesystem::temp_directory_path() / ("explore-names-" + std::to_string(::getpid()));
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment& next,
                               const explore::ExperimentEnded& ended) {
    while (const auto experiment = next())
      ended(*experiment, {.verdict = "fail", .failed = {"recovery_within_limit"}, .reason = "it always fails"});
    return std::string();
  };
  std::string file;
  options.stop_requested = [&] { return !file.empty(); };
  explore::explore(options, [&](const explore::Exploration&, const explore::Finding* found) { file = found ? found->file : file; });
  EXPECT_TRUE(scenario::load_scenario(file).name.ends_with("-recovery-within-limit")) << file;
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, MakesOnlyTheFirstOfManyAlikeSmall) {
  explore::ExploreOptions options;
  for (const char* name : {"a", "b", "c", "d", "e"}) {
    options.scenarios.emplace_back(scenario::load_scenario(conformance("node-loss"))).name = name;
  }
  options.experiment.profile = scenario::ProfileName::fast;
  options.workers = 1;
  options.folder = std::filesystem::temp_directory_path() / ("explore-alike-" + std::to_string(::getpid()));
  options.is_guided = false;
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment& next,
                               const explore::ExperimentEnded& ended) {
    explore::ExperimentResult result{.verdict = "fail", .failed = {"recovery_within_limit"}, .reason = "it always fails"};
    result.work = 10'000'000;  // ends each turn
    while (const auto experiment = next()) ended(*experiment, result);
    return std::string();
  };
  std::vector<bool> made_small;
  options.stop_requested = [&] { return made_small.size() == options.scenarios.size(); };
  explore::explore(options, [&](const explore::Exploration&, const explore::Finding* found) {
    if (found != nullptr) made_small.push_back(found->is_smallest);
  });
  EXPECT_EQ(made_small, (std::vector{true, true, true, false, false}));
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, FindsSomethingToTryWhereTheDriverCanDoLittle) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.driver = scenario::DriverName::process;
  options.folder = std::filesystem::temp_directory_path() / ("explore-little-" + std::to_string(::getpid()));
  options.runs_max = 200;
  int runs = 0;
  options.try_experiments = [&runs](const Scenario&, const ExperimentOptions&, const explore::NextExperiment& next,
                                    const explore::ExperimentEnded& ended) {
    while (const auto experiment = next()) ended(*experiment, {.verdict = "pass", .moments = {"moment " + std::to_string(++runs)}});
    return std::string();
  };
  EXPECT_GE(explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {}).runs, 200);
  std::filesystem::remove_all(options.folder);
}

/// With real processes it is only asked to end, and may first take its cluster away.
TEST(Explorer, BeginsNothingMoreOnceItIsAskedToEnd) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.driver = scenario::DriverName::process;
  options.folder = std::filesystem::temp_directory_path() / ("explore-end-" + std::to_string(::getpid()));
  const auto begun = std::chrono::steady_clock::now();
  options.stop_requested = [begun] { return std::chrono::steady_clock::now() - begun > std::chrono::milliseconds(50); };
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment&, const explore::ExperimentEnded&) {
    return std::string();
  };
  const auto before = ::signal(SIGTERM, SIG_IGN);
  EXPECT_EQ(explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {}).runs, 0);
  ::signal(SIGTERM, before);
  std::filesystem::remove_all(options.folder);
}

TEST(Explorer, LeavesAScenarioWhoseRunsCostTooMuch) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.profile = scenario::ProfileName::fast;
  options.folder = std::filesystem::temp_directory_path() / ("explore-costs-" + std::to_string(::getpid()));
  options.is_guided = false;
  options.runs_max = 30;
  options.try_experiments = [](const Scenario&, const ExperimentOptions&, const explore::NextExperiment& next,
                               const explore::ExperimentEnded& ended) {
    while (const auto experiment = next()) ended(*experiment, {.verdict = "too_long"});
    return std::string();
  };
  EXPECT_GT(explore::explore(options, [](const explore::Exploration&, const explore::Finding*) {}).runs, 1);
  std::ifstream runs(options.folder + "/runs.jsonl");
  std::set<std::uint64_t> clusters;  // by seed
  for (std::string line; std::getline(runs, line);) {
    EXPECT_TRUE(clusters.insert(Json::parse(line).at("seed").get<std::uint64_t>()).second) << "a second run on this cluster: " << line;
  }
  std::filesystem::remove_all(options.folder);
}

TEST(LongExplorer, FindsWhatShowsAtTheSecondLossAndMakesItSmall) {
  explore::ExploreOptions options;
  options.scenarios = {scenario::load_scenario(conformance("node-loss"))};
  options.experiment.profile = scenario::ProfileName::fast;
  options.experiment.programs["node-healer"] = healer_that_works_once;
  options.folder = std::filesystem::temp_directory_path() / ("explore-" + std::to_string(::getpid()));
  bool is_found = false;
  options.stop_requested = [&] { return is_found; };
  const explore::Exploration all = explore::explore(
      options, [&](const explore::Exploration&, const explore::Finding* found) { is_found = is_found || found != nullptr; });
  ASSERT_FALSE(all.findings.empty()) << all.runs << " runs";
  const explore::Finding& finding = all.findings.front();
  EXPECT_LE(finding.faults, 2) << finding.reason;
  EXPECT_LE(scenario::load_scenario(finding.file).faults.size(), 2);
  const history::RunRecord record = history::read_run_directory(finding.directory);
  EXPECT_EQ(check::judge(record).verdict, check::Verdict::fail);
  EXPECT_NE(record.header.repeat_command.find(" " + finding.file + " "), std::string::npos) << record.header.repeat_command;
  std::filesystem::remove_all(options.folder);
}

}  // namespace
}  // namespace skidpad::cli
