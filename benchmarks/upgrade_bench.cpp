// Upgrades a self-hosted control plane to the next minor version of Kubernetes: 3 API servers, 2 controller-managers, 2 schedulers and 5
// nodes. Compares the time with the floor that the timers set: each API server must be Ready for a while before the next one is replaced.
// The upgrade has one stage, without a proving time, because that time is freely configurable.
#include <benchmark/benchmark.h>

#include "benchmarks/scenario_run.hpp"

namespace skidpad {
namespace {

constexpr char scenario[] = R"(# Five nodes go to the next minor version.
name: upgrade-of-five-nodes
behaviours: [U1]
topology: {type: overlapping-planes, etcd: 3, control_plane: 3, workers: 2, hosting: self_hosted}
releases: [{version: next_minor}]
controllers: {version_operator: {proving_time: "0s"}}
steady_state: {hold: "2s", within: "4m", nodes_ready: all, etcd_healthy: all, api_servers_ready: all}
faults:
  - {name: upgrade, kind: upgrade_cluster, target: all_nodes, to: next}
blast_radius: {nodes: 5, roles: [control_plane, etcd, worker]}
expect: {guarantees: [upgrades_whole, releases_in_order, nothing_left_behind]}
deadline: "10m"
)";

void upgrade(benchmark::State& state) {
  constexpr double api_servers = 3;
  const ScenarioRun runs("upgrade-of-five-nodes", scenario);
  double seconds = 0, floor = 0;
  for (auto _ : state) {
    const Json result = runs.run();
    if (result.is_null()) {
      state.SkipWithError("the run did not pass");
      break;
    }
    const double took = result.value("recovery_seconds", 0.0);
    state.SetIterationTime(took);
    seconds += took;
    std::ifstream file(runs.record() / "run.json");
    const Json header = Json::parse(file, nullptr, false);
    runtime::Duration ready_min{};
    runtime::parse_go_duration(runtime::text_at(header, {"timers", "healer_poll_interval"}), ready_min);
    floor += api_servers * std::max(1.0, runtime::seconds(ready_min));
  }
  state.counters["upgrade_seconds"] = seconds / double(state.iterations());
  state.counters["over_floor"] = floor > 0 ? seconds / floor : 0;
}
BENCHMARK(upgrade)->UseManualTime()->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
