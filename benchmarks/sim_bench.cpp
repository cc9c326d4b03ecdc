// A whole scenario in the simulator: node loss with stock Kubernetes timers on 3 etcd, 3 control-plane and 5 worker machines.
#include <benchmark/benchmark.h>

#include <filesystem>

#include "harness/check/judge.hpp"
#include "harness/cli/installation.hpp"
#include "harness/driver/sim/sim_driver.hpp"
#include "harness/explore/real/warm_cluster.hpp"
#include "harness/explore/varier.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/scenario/listing.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/running/runner.hpp"

namespace skidpad {
namespace {

struct NobodyLooks final : scenario::RunObserver {
  void phase(std::string_view) override {}
  void status(const Json&) override {}
  void note(const std::string&) override {}
};

struct Simulated {
  double seconds = 0;
  std::uint64_t events = 0;
  bool passed = false;
};

Simulated simulate(scenario::Scenario wanted, std::uint64_t seed) {
  char place[] = "/tmp/skidpad-bench-XXXXXX";
  const std::filesystem::path folder = ::mkdtemp(place);
  scenario::RunOptions run_options;
  run_options.seed = seed;
  scenario::RunPlan plan = scenario::plan_run(std::move(wanted), scenario::DriverName::sim, std::move(run_options));
  driver::sim::SimDriverOptions options;
  options.world.seed = seed;
  options.provisioning_delay = plan.timers.machine_provision_delay;
  driver::sim::SimDriver driver(std::move(options));
  Simulated simulated;
  {
    history::RunDirectory directory(folder / "run", plan.header);
    NobodyLooks nobody;
    scenario::Runner runner(driver, std::move(plan), directory.recorder(), nobody);
    driver.run(runner.run());
  }
  simulated.seconds = runtime::seconds(driver.world().now() - runtime::Instant{});
  simulated.events = driver.world().event_count();
  simulated.passed = check::judge(history::read_run_directory(folder / "run")).verdict == check::Verdict::pass;
  std::filesystem::remove_all(folder);
  return simulated;
}

scenario::Scenario bundled(const std::string& name) {
  const std::string folder = cli::find_installation().scenario_folder;
  return scenario::load_scenario(scenario::find_scenario(name, folder.empty() ? "scenarios" : folder));
}

scenario::Scenario node_loss_scenario() {
  scenario::Scenario wanted = bundled("node-loss");
  wanted.topology.type = scenario::TopologyType::separated_planes;
  wanted.profile = scenario::ProfileName::kubernetes;
  return wanted;
}

void node_loss(benchmark::State& state) {
  const scenario::Scenario wanted = node_loss_scenario();
  Simulated total;
  std::uint64_t seed = 0;
  for (auto _ : state) {
    const Simulated one = simulate(wanted, ++seed);
    total.seconds += one.seconds;
    total.events += one.events;
    if (!one.passed) state.SkipWithError(("the run with seed " + std::to_string(seed) + " did not pass").c_str());
  }
  state.counters["simulated_seconds_per_second"] = benchmark::Counter(total.seconds, benchmark::Counter::kIsRate);
  state.counters["events_per_second"] = benchmark::Counter(static_cast<double>(total.events), benchmark::Counter::kIsRate);
  state.counters["simulated_seconds"] = total.seconds / static_cast<double>(state.iterations());
}
BENCHMARK(node_loss)->Unit(benchmark::kMillisecond)->MinTime(3);

/// As exploration runs it: forked from a cluster that is up, with clients that ask less often.
void warm_node_loss(benchmark::State& state) {
  const scenario::Scenario written = node_loss_scenario();
  const scenario::Scenario wanted = explore::Varier(written, explore::plan_experiment(written, {}).timer_value).base().scenario;
  double seconds = 0;
  const auto next = [&] { return state.KeepRunning() ? std::optional(explore::Experiment{wanted}) : std::nullopt; };
  const auto ended = [&](const explore::Experiment&, const explore::ExperimentResult& result) {
    seconds += result.simulated_seconds;
    if (result.verdict != "pass") state.SkipWithError(result.reason.c_str());
  };
  if (const std::string why = explore::try_on_warm_cluster(wanted, {}, next, ended); !why.empty()) state.SkipWithError(why.c_str());
  state.counters["simulated_seconds_per_second"] = benchmark::Counter(seconds, benchmark::Counter::kIsRate);
}
BENCHMARK(warm_node_loss)->Unit(benchmark::kMillisecond)->UseRealTime()->MinTime(3);

/// Two losses with a skipped week between them, against the same two in a row.
void idle_week(benchmark::State& state) {
  const scenario::Scenario with_week = bundled("node-loss-a-week-later");
  scenario::Scenario without = with_week;
  without.faults.erase(without.faults.begin() + 1);
  const auto cost_of = [&](const scenario::Scenario& wanted) {
    const explore::ExperimentResult result = explore::try_from_start({wanted}, {});
    if (result.verdict != "pass") state.SkipWithError(result.reason.c_str());
    return result.processor_seconds;
  };
  double longer = 0, shorter = 0;
  for (auto _ : state) {
    longer += cost_of(with_week);
    shorter += cost_of(without);
  }
  state.counters["cost_ratio"] = longer / shorter;
}
BENCHMARK(idle_week)->Unit(benchmark::kMillisecond)->UseRealTime()->Iterations(3);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
