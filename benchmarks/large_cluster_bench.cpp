// A whole run on the simulator with ten stand-in pods for each node, at a quarter of the size and at 1,000 nodes.
#include <benchmark/benchmark.h>
#include <sys/resource.h>

#include "benchmarks/skidpad_command.hpp"
#include "harness/runtime/real/scratch_folder.hpp"

namespace skidpad {
namespace {

struct Cost {
  bool passed = false;
  double cpu_seconds = 0, peak_gib = 0;
};

/// Deployments of 100 pods; one node is without power for a minute.
void write_large_scenario(const std::string& folder, int nodes) {
  std::ofstream manifests(folder + "/apps.yaml");
  for (int index = 0; index < nodes / 10; ++index) {
    const std::string name = "app-" + std::to_string(index), labels = "{app: " + name + "}";
    manifests << "---\napiVersion: apps/v1\nkind: Deployment\nmetadata: {name: " << name
              << "}\nspec:\n  replicas: 100\n  selector: {matchLabels: " << labels << "}\n"
              << "  template: {metadata: {labels: " << labels << "}, spec: {containers: [{name: app, image: app}]}}\n";
  }
  std::ofstream(folder + "/large.yaml") << "topology: {workers: " << nodes << R"(}
images: {"*": stand_in}
install: [{file: ./apps.yaml}]
faults: [{kind: power_off, target: one_worker, duration: "1m"}]
)";
}

Cost cost_of_run(int nodes) {
  const runtime::ScratchFolder folder;
  write_large_scenario(folder.path(), nodes);
  int status = -1;
  rusage usage{};
  ::wait4(start_skidpad({"run", folder.path() + "/large.yaml", "--driver=sim", "--seed=1", "--out=" + folder.path() + "/run"}), &status, 0,
          &usage);
  const auto seconds = [](timeval time) { return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6; };
  return {status == 0, seconds(usage.ru_utime) + seconds(usage.ru_stime), static_cast<double>(usage.ru_maxrss) / (1 << 20)};
}

void thousand_nodes(benchmark::State& state) {
  for (auto _ : state) {
    const Cost quarter = cost_of_run(250), whole = cost_of_run(1000);
    if (!quarter.passed || !whole.passed) state.SkipWithError("a run did not pass");
    state.counters["peak_gib"] = whole.peak_gib;
    state.counters["cpu_seconds"] = whole.cpu_seconds;
    state.counters["cpu_ratio"] = whole.cpu_seconds / quarter.cpu_seconds;
    state.counters["memory_ratio"] = whole.peak_gib / quarter.peak_gib;
  }
}
BENCHMARK(thousand_nodes)->Iterations(1);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
