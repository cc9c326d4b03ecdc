// Measures the scenario key `data`: the time to a verdict, the cost of long-lived clients, and the judging of a long history.
#include <benchmark/benchmark.h>
#include <sys/resource.h>

#include "benchmarks/scenario_run.hpp"
#include "harness/history/codec.hpp"
#include "harness/history/run_directory.hpp"

namespace skidpad {
namespace {

// The store is the client itself, so that little else costs time. Each instance appends to one file.
constexpr const char* fast_client = R"(topology: {etcd: 1, control_plane: 1, workers: 1}
images: {tools: {programs: /usr/bin}}
install:
  - object: {apiVersion: v1, kind: Pod, metadata: {name: store, labels: {app: store}}, spec: {containers: [{name: main, image: tools, command: [sleep, infinity]}]}}
data:
  program: |
    perl -e '$| = 1; open F, ">>/tmp/values"; while (<STDIN>) {
      if (/"value":(\d+)/) { syswrite F, "$1\n"; print "{\"ok\": true}\n" } else { print "{\"ok\": true, \"values\": [", join(",", split " ", `cat /tmp/values`), "]}\n" } }'
  replicas: {pods: app=store}
  every: 0s
faults: [{kind: kill_process, target: control_plane_0, process: kube_scheduler}]
)";

struct Usage {
  int code = 0;
  double own_cpu_seconds = 0, peak_mb = 0;
};

/// Its CPU time is that of the skidpad process alone, without the cluster.
Usage measure_skidpad(std::vector<std::string> arguments) {
  const pid_t child = start_skidpad(std::move(arguments), "/dev/null");
  siginfo_t ended{};
  ::waitid(P_PID, static_cast<id_t>(child), &ended, WEXITED | WNOWAIT);
  std::ifstream stat("/proc/" + std::to_string(child) + "/stat");
  const std::vector<std::string> fields{std::istream_iterator<std::string>(stat), {}};
  rusage used{};
  ::wait4(child, nullptr, 0, &used);
  const double ticks = std::stod(fields.at(13)) + std::stod(fields.at(14));
  return {ended.si_status, ticks / static_cast<double>(::sysconf(_SC_CLK_TCK)), static_cast<double>(used.ru_maxrss) / 1000};
}

void redis_verdict(benchmark::State& state) {
  const ScenarioRun place("unused", "");
  for ([[maybe_unused]] auto _ : state) {
    const int code = run_skidpad({"run", "examples/data/redis/control.yaml", "--driver=process", "--out=" + place.record().string()});
    if (code != 0) state.SkipWithError("the run did not pass; it needs redis-server");
  }
}
BENCHMARK(redis_verdict)->UseRealTime()->Iterations(1)->Unit(benchmark::kMillisecond);

/// Adds acknowledged writes before the first one, which every read finds.
void lengthen_history(const std::filesystem::path& record, std::vector<history::Operation> operations, std::size_t count) {
  constexpr std::size_t first_value = 100'000'000;
  const std::size_t added = count - std::min(count - 1, operations.size());
  history::Operation write = *std::ranges::find(operations, "data_add", &history::Operation::operation);
  std::ofstream file(record / history::file_name::history);
  for (std::size_t index = 0; index < added; ++index) {
    write.value = std::to_string(first_value + index);
    file << history::encode(write) << '\n';
  }
  for (history::Operation& operation : operations) {
    if (operation.operation == "data_read" && operation.observed) {
      *operation.observed += " " + std::to_string(first_value) + ".." + std::to_string(first_value + added - 1);
    }
    file << history::encode(operation) << '\n';
  }
}

void long_lived_client(benchmark::State& state) {
  const ScenarioRun run("fast", fast_client);
  for ([[maybe_unused]] auto _ : state) {
    const Usage of_run =
        measure_skidpad({"run", run.record().parent_path() / "fast.yaml", "--driver=process", "--out=" + run.record().string()});
    const Usage of_judging = measure_skidpad({"check", run.record()});
    if (of_run.code != 0) return state.SkipWithError("the run did not pass");
    std::vector<history::Operation> operations = history::read_run_directory(run.record()).operations;
    const auto count = static_cast<double>(operations.size());
    state.counters["operations_per_second"] = count / runtime::seconds(operations.back().call - operations.front().call);
    state.counters["cores_at_2000"] = 2000 * (of_run.own_cpu_seconds - of_judging.own_cpu_seconds) / count;

    lengthen_history(run.record(), std::move(operations), 1'000'000);
    const Usage of_million = measure_skidpad({"check", run.record()});
    if (of_million.code != 0) return state.SkipWithError("the long history did not pass");
    state.counters["million_seconds"] = of_million.own_cpu_seconds;
    state.counters["million_mb"] = of_million.peak_mb;
  }
}
BENCHMARK(long_lived_client)->Iterations(1);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
