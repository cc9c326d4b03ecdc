// Measures what a run costs an existing cluster of 100 nodes while the run only observes it: the time to adopt the cluster, the run's API
// requests and memory, and the delay from a request that changes an object until the run records the change. Needs root.
#include <benchmark/benchmark.h>

#include <csignal>
#include <future>
#include <thread>

#include "benchmarks/skidpad_command.hpp"
#include "harness/client/kubernetes/kubernetes_client.hpp"
#include "harness/driver/process/process_driver.hpp"
#include "harness/runtime/real/real_runtime.hpp"
#include "harness/workload/metrics_text.hpp"

namespace skidpad {
namespace {

namespace fs = std::filesystem;
using namespace std::chrono_literals;
using runtime::Duration;
using runtime::Instant;
using runtime::Task;

constexpr Duration counted_for = 30s;
constexpr int api_servers = 3;
constexpr std::size_t changes = 21;

constexpr char looking_on[] = R"(# The run is stopped before its fault.
name: looking-on
topology: {type: overlapping-planes, etcd: 3, control_plane: 3, workers: 97}
steady_state: {hold: "10m", within: "20m", nodes_ready: all, etcd_healthy: all, api_servers_ready: all}
faults:
  - {kind: kill_process, target: one_worker, process: kubelet}
blast_radius: {nodes: 1, roles: [worker]}
expect: {guarantees: [nothing_left_behind]}
deadline: "2m"
)";

struct RequestCounts {
  double of_administrators = 0;  ///< all from the run, except for this program's reads of the counters
  double of_others = 0;
};

/// Reads request counts from the API servers' metrics.
class Requests {
 public:
  Requests(std::string state_directory, client::Kubeconfig admin)
      : state_directory_(std::move(state_directory)), admin_(std::move(admin)) {}

  /// Uses a separate thread, because a thread that enters the cluster's network cannot leave it.
  RequestCounts since_last_asked() {
    const auto inside = [this] {
      const auto driver = std::move(driver::process::ProcessDriver::join(state_directory_).value());
      RequestCounts counts;
      driver->run(add_up(*driver, counts));
      return counts;
    };
    const RequestCounts before = std::exchange(so_far_, std::async(std::launch::async, inside).get());
    return {so_far_.of_administrators - before.of_administrators - api_servers, so_far_.of_others - before.of_others};
  }

 private:
  Task<void> add_up(driver::Driver& driver, RequestCounts& counts) const {
    const auto machines = co_await driver.machines().list();
    for (const client::machines::Machine& machine : machines.value()) {
      if (!machine.spec.name.starts_with("control-plane")) continue;
      client::Kubeconfig one = admin_;
      one.servers = {"https://" + machine.spec.address + ":6443"};
      client::KubernetesClient api(driver.runtime(), std::move(one));
      const auto text = co_await api.raw("GET", "/metrics");
      const auto lines = workload::parse_metrics(text.value(), "/metrics");
      for (const workload::MetricLine& line : lines.value()) {
        if (line.name == "apiserver_flowcontrol_dispatched_requests_total") {
          (line.labels.at("flow_schema") == "exempt" ? counts.of_administrators : counts.of_others) += line.value;
        }
      }
    }
  }

  std::string state_directory_;
  client::Kubeconfig admin_;
  RequestCounts so_far_;
};

/// Follows the record of a run that is still in progress.
class Trace {
 public:
  Trace(runtime::Runtime& runtime, fs::path file) : runtime_(runtime), file_(std::move(file)) {}

  /// Waits for a new line that contains both strings.
  Task<void> wait_for(std::string one, std::string other) {
    for (const Instant due = runtime_.now() + 1min; runtime_.now() < due;) {
      std::ifstream stream(file_);
      stream.seekg(read_);
      for (std::string line; std::getline(stream, line) && !stream.eof();) {
        read_ = stream.tellg();
        if (line.find(one) != std::string::npos && line.find(other) != std::string::npos) co_return;
      }
      co_await runtime_.sleep_for(200us);
    }
    throw std::runtime_error("the run has not recorded " + one);
  }

 private:
  runtime::Runtime& runtime_;
  fs::path file_;
  std::streamoff read_ = 0;
};

/// Cordons several nodes, and returns the median time until the run records the change.
Task<Duration> time_to_see_a_change(client::KubernetesClient& api, Trace& trace) {
  std::vector<Duration> times;
  for (std::size_t worker = 1; worker <= changes; ++worker) {
    const std::string node = "worker-" + std::to_string(worker);
    Json patch;
    patch["spec"]["unschedulable"] = true;
    const Instant asked = api.runtime().now();
    auto patched = co_await api.patch(client::types::nodes, "", node, client::PatchType::merge, std::move(patch));
    if (!patched) throw std::runtime_error(patched.error().message);
    co_await trace.wait_for("\"Node/" + node + "\"", "unschedulable");
    times.push_back(api.runtime().now() - asked);
    co_await api.runtime().sleep_for(100ms);
  }
  std::sort(times.begin(), times.end());
  co_return times[changes / 2];
}

void measure(benchmark::State& state, const std::string& folder, pid_t& run) {
  const std::string kubeconfig = folder + "/default/kubeconfig", inventory = folder + "/lab.yaml", scenario = folder + "/looking-on.yaml";
  if (run_skidpad({"up", "--workers=97", "--no-healer", "--profile=kubernetes"}) != 0) {
    throw std::runtime_error("the cluster did not come up");
  }
  std::ofstream(scenario) << looking_on;
  runtime::RealRuntime runtime;
  const client::Kubeconfig admin = client::load_kubeconfig(runtime.disk(), kubeconfig).value();
  client::KubernetesClient api(runtime, admin);
  Requests requests(folder + "/default", admin);
  requests.since_last_asked();
  const Instant begun = runtime.now();
  if (run_skidpad({"discover", "--kubeconfig=" + kubeconfig, "--name=lab"}, inventory) != 0) {
    throw std::runtime_error("the cluster was not discovered");
  }
  run = start_skidpad(
      {"run", scenario, "--driver=remote", "--inventory=" + inventory, "--allow-cluster=lab", "--quiet", "--out=" + folder + "/run"},
      folder + "/run.txt");
  Trace trace(runtime, folder + "/run/trace.jsonl");
  runtime.run_until_complete(trace.wait_for("\"steady_state\"", "\"before\""));
  const double adoption_seconds = runtime::seconds(runtime.now() - begun);
  state.SetIterationTime(adoption_seconds);
  state.counters["adoption_requests"] = requests.since_last_asked().of_administrators;
  std::this_thread::sleep_for(counted_for);
  const RequestCounts looking = requests.since_last_asked();
  state.counters["requests_per_second"] = looking.of_administrators / runtime::seconds(counted_for);
  state.counters["own_requests_per_second"] = looking.of_others / runtime::seconds(counted_for);
  state.counters["resident_mib"] = resident_mib_of("/proc/" + std::to_string(run));
  state.counters["change_seen_seconds"] = runtime::seconds(runtime.run_until_complete(time_to_see_a_change(api, trace)));
}

void hundred_nodes(benchmark::State& state) {
  char place[] = "/tmp/skidpad-bench-XXXXXX";
  const std::string folder = ::mkdtemp(place);
  ::setenv("SKIDPAD_STATE", folder.c_str(), 1);
  for ([[maybe_unused]] auto iteration : state) {
    pid_t run = -1;
    try {
      measure(state, folder, run);
    } catch (const std::exception& error) {
      state.SkipWithError(error.what());
    }
    if (run > 0 && ::kill(run, SIGINT) == 0) exit_code_of(run);
    run_skidpad({"down"});
  }
  fs::remove_all(folder);
}
BENCHMARK(hundred_nodes)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
