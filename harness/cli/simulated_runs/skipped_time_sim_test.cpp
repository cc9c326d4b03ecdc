// Time that is skipped: it disturbs nobody, counts for dates and long waits, and shows what goes wrong only with age.

#include "controllers/node_healer/node_healer.hpp"
#include "harness/cli/simulated_runs/simulated_run_testing.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/shrinker.hpp"
#include "harness/explore/varier.hpp"

namespace skidpad::cli {
namespace {

using namespace std::chrono_literals;

scenario::Scenario a_week_later() { return scenario::load_scenario(conformance("node-loss-a-week-later")); }

runtime::Task<void> be_healer(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  (void)co_await controllers::node_healer::node_healer_main(runtime, std::move(arguments));
}

runtime::Task<int> healer_that_lasts_a_day(runtime::Runtime& runtime, std::vector<std::string> arguments) {
  runtime::TaskGroup work(runtime.stop());
  const runtime::Instant end = runtime::Instant() + 24h;
  if (runtime.now() < end) work.spawn("healer", be_healer(runtime, std::move(arguments)));
  co_await runtime.sleep_until(end);
  co_await work.stop_and_join();
  runtime::Event never;
  co_await never.wait();
  co_return 0;
}

TEST(SkippedTime, PutsShortTimersOffAndCountsForLongOnes) {
  struct Alarm final : runtime::TimerNode {
    void fire() override {}
  };
  const std::pair<runtime::Duration, runtime::Duration> set_and_rung[] = {{2s, 1h + 2s}, {5min, 1h + 10s}, {10min, 1h + 10s}, {2h, 2h}};
  runtime::sim::World world({});
  std::array<Alarm, 4> alarms;
  for (std::size_t index = alarms.size(); index-- > 0;) world.timers().arm(alarms[index], world.now() + set_and_rung[index].first);
  world.skip(1h, 10s);
  EXPECT_EQ(world.beat_now(), runtime::Instant());
  for (std::size_t index = 0; index < alarms.size(); ++index) {
    EXPECT_TRUE(alarms[index].armed());
    world.run_until(runtime::Instant::max(), [&] { return !alarms[index].armed(); });
    EXPECT_EQ(world.now(), runtime::Instant() + set_and_rung[index].second);
  }
}

TEST(SkippedTime, ChangesNoLeaderNodeOrPodAndIsNoRecovery) {
  const history::RunRecord record = history::decode_run(run(a_week_later(), 2).texts, "a week");
  const check::Judgement judgement = check::judge(record);
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
  EXPECT_LT(judgement.recovery.recovery_time.value(), 5min);
  const auto faults = history::fault_intervals(record.events);
  EXPECT_EQ(std::chrono::floor<std::chrono::hours>(faults.at(2).injected - faults.at(1).injected), 168h);
  for (const history::Event& event : record.events) {
    const bool is_change = event.kind == history::event_kind::object || event.kind == history::event_kind::level;
    EXPECT_FALSE(is_change && event.time > faults[1].injected && event.time < faults[2].injected) << event.subject << event.fields.dump();
  }
}

TEST(SkippedTime, LeavesTimeToRenewCertificates) {
  scenario::Scenario wanted = scenario::load_scenario(conformance("power-cut-outlasts-certificates"));
  wanted.faults = {a_week_later().faults[1]};
  wanted.faults[0].when.reset();
  wanted.faults[0].settings.set("by", language::TimeSpan(30h));
  wanted.deadline = language::TimeSpan(5min);
  const check::Judgement judgement = check::judge(run(wanted, 1).texts, "thirty hours");
  EXPECT_EQ(judgement.verdict, check::Verdict::pass) << reasons(judgement);
}

TEST(SkippedTime, IsARoundOfItsOwn) {
  for (const std::size_t index : {1, 2}) {
    scenario::Scenario wanted = a_week_later();
    wanted.faults[index].when.reset();
    wanted.faults[index].after = language::TimeSpan(1s);
    EXPECT_EQ(scenario::find_contradiction(wanted).value().path, "faults[" + std::to_string(index) + "].kind");
  }
}

TEST(SkippedTime, ShowsAMistakeOfAgeWithEqualBytesForkedOrNot) {
  scenario::Scenario once = a_week_later();
  once.faults.resize(1);
  explore::ExperimentOptions options;
  options.programs = {{"node-healer", healer_that_lasts_a_day}};
  const explore::Varier varier(once, explore::plan_experiment(once, options).timer_value);
  runtime::Random random(1);
  const auto draw = [&] { return varier.on(explore::FaultProfile::much_later, random).value().scenario; };
  scenario::Scenario later = draw();
  while (later.faults.at(1).settings.span("by").value().fixed < 24h) later = draw();
  std::vector<explore::ExperimentResult> results;
  const auto next = [&] {
    return results.size() < 2 ? std::optional(explore::Experiment{results.empty() ? varier.base().scenario : later}) : std::nullopt;
  };
  ASSERT_EQ(explore::try_on_warm_cluster(
                varier.base().scenario, options, next,
                [&](const explore::Experiment&, explore::ExperimentResult result) { results.push_back(std::move(result)); }),
            "");
  EXPECT_EQ(results.at(0).verdict, "pass") << results[0].reason;
  EXPECT_TRUE(results.at(1).breaks("steady_state_after")) << results[1].reason;
  EXPECT_LT(results[1].simulated_seconds, 2 * 3600) << "skipped time is no speed";
  EXPECT_EQ(results[1].digest, explore::try_from_start({later}, options).digest);
}

TEST(SkippedTime, APastIsAHiccupOfOneTargetAndTheSameFaultsLongBefore) {
  const scenario::Scenario zone = scenario::load_scenario(conformance("zone-away"));
  runtime::Random random(1);
  const scenario::Scenario aged =
      explore::Varier(zone, explore::plan_experiment(zone, {}).timer_value).on(explore::FaultProfile::with_a_past, random).value().scenario;
  std::vector<std::string> faults;
  for (const scenario::Fault& fault : aged.faults) {
    faults.push_back(std::string(fault.when ? "then " : "") + language::to_text(fault.target));
  }
  EXPECT_EQ(faults, (std::vector<std::string>{"worker_0", "then worker_0", "worker_1", "then all_nodes", "then worker_0", "worker_1"}));
  EXPECT_TRUE(aged.faults.at(3).skips_time());
}

TEST(SkippedTime, ShrinksToWhatAFailureNeeds) {
  const scenario::Scenario failing = a_week_later();
  explore::Shrinker shrinker(failing, explore::plan_experiment(failing, {}).timer_value);
  const auto skipped_in = [](const scenario::Scenario& it) {
    return it.faults.size() == 3 ? it.faults[1].settings.span("by").value().fixed : 0h;
  };
  while (const auto smaller = shrinker.next()) shrinker.tried(skipped_in(*smaller) >= 24h, {});
  EXPECT_EQ(skipped_in(shrinker.smallest()), 42h);
}

}  // namespace
}  // namespace skidpad::cli
