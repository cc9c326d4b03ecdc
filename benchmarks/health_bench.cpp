// Health checks on real processes and sockets: how soon a hung container is replaced, and what 1,000 checked containers cost.
#include <benchmark/benchmark.h>
#include <sys/resource.h>

#include "benchmarks/scenario_run.hpp"
#include "controllers/common/health/health_check.hpp"
#include "controllers/common/health/protocol.hpp"
#include "harness/client/kubernetes/testing/small_api.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/real/real_runtime.hpp"

namespace skidpad {
namespace {

namespace fs = std::filesystem;
namespace health = controllers::health;
using namespace std::chrono_literals;
using runtime::Result;
using runtime::Task;

/// Uses the settings of Rancher's templates.
std::string hang_scenario(runtime::Duration at) {
  return R"(topology: {type: overlapping-planes, etcd: 1, control_plane: 1, workers: 3}
install: [{wait: false, object: {apiVersion: skidpad.dev/v1, kind: HealthCheck, metadata: {name: web},
  spec: {selector: {matchLabels: {app: web}}, port: 8080, requestLine: GET /healthz HTTP/1.0, interval: 2000, responseTimeout: 2000, unhealthyThreshold: 3}}}]
controllers: {health_checker: {}}
workload: {deployments: [{name: web, image: echo, replicas: 3}]}
steady_state: {hold: 2s, nodes_ready: all}
expect: {guarantees: [unhealthy_replaced]}
faults: [{kind: break_pods, target: {pods: app=web, count: 1}, symptom: hang, at: )" +
         std::to_string(at / 1ms) + "ms}]\n";
}
/// Three timeouts, the two intervals between them, and on average half an interval until the first check.
constexpr double floor_seconds = 3 * 2 + 2 * 2 + 1;
constexpr int hang_count = 4;

/// From the hang until the API shows a new container running.
std::optional<double> seconds_to_replacement(const history::RunRecord& record) {
  const runtime::Duration hung = history::fault_intervals(record.events).at(0).injected;
  for (const history::Event& event : record.events) {
    const bool is_replaced =
        event.kind == "health_member" && runtime::integer_at(event.fields, {"restarts"}) > 0 && runtime::bool_at(event.fields, {"running"});
    if (is_replaced && event.time > hung) return runtime::seconds(event.time - hung);
  }
  return std::nullopt;
}

void hung_container(benchmark::State& state) {
  double total = 0;
  runtime::Duration at = 1s;
  for (auto _ : state) {
    const ScenarioRun run("hang", hang_scenario(at).c_str());
    at += 2000ms / hang_count;  // spread over one interval
    if (run.run().is_null()) return state.SkipWithError("the run did not pass");
    const std::optional<double> took = seconds_to_replacement(history::read_run_directory(run.record()));
    if (!took) return state.SkipWithError("nothing was replaced");
    state.SetIterationTime(*took);
    total += *took;
  }
  state.counters["over_floor"] = total / hang_count / floor_seconds;
}
BENCHMARK(hung_container)->UseManualTime()->Iterations(hang_count)->Unit(benchmark::kMillisecond);

constexpr int node_count = 10, service_count = 100, pod_count = 1000;
constexpr std::uint16_t served_port = 18080;
constexpr char api_address[] = "127.72.0.1";
constexpr auto measured_time = 20s;

double cpu_seconds_of(const runtime::Process& process) {
  clockid_t clock{};
  timespec time{};
  if (::clock_getcpuclockid(static_cast<pid_t>(process.id().pid), &clock) == 0) ::clock_gettime(clock, &time);
  return static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_nsec) / 1e9;
}

/// The agents and the controller are their own programs. This process plays the API and every container, each at a loopback address of its
/// own.
class CheckedCluster {
 public:
  CheckedCluster(runtime::Runtime& runtime, std::string folder)
      : runtime_(runtime),
        folder_(std::move(folder)),
        containers_(runtime, std::bind_front(&CheckedCluster::answer, this)),
        tasks_(runtime.stop()) {}
  ~CheckedCluster() {
    for (const auto& process : processes_) process->signal(runtime::Signal::kill);
  }

  Task<Result<void>> measure(benchmark::State& state) {
    CO_TRY(start());
    for (int second = 0; second < 90 && healthy_count() < pod_count; ++second) co_await runtime_.sleep_for(1s);
    const double cpu_before = cpu_seconds();
    answered_ = 0;
    co_await runtime_.sleep_for(measured_time);
    const double seconds = runtime::seconds(measured_time);
    state.SetIterationTime(seconds);
    state.counters["cores"] = (cpu_seconds() - cpu_before) / seconds;
    state.counters["checks_per_second"] = answered_ / seconds;
    const double due = pod_count * 3 * seconds / 2;  // three reporters, every two seconds
    const bool all_live = std::ranges::none_of(processes_, [](const auto& process) { return process->exit_status().has_value(); });
    if (!all_live || healthy_count() < pod_count || answered_ < 0.9 * due) {
      co_return runtime::Error(runtime::ErrorCode::unavailable, "not every container was checked and found healthy");
    }
    co_return runtime::success();
  }

 private:
  static std::string node_name(int node) { return "node-" + std::to_string(node); }
  static std::string address_on(int node, int last) { return "127.72." + std::to_string(node + 1) + "." + std::to_string(last); }

  Result<void> start() {
    client::Kubeconfig config;
    config.servers = {std::string("http://") + api_address + ":" + std::to_string(served_port)};
    TRY(runtime_.disk().write(folder_ + "/kubeconfig", client::write_kubeconfig(config)));
    tasks_.spawn("api", serve_api());
    api_.put(client::types::daemon_sets, {{"metadata", {{"name", health::agent_name}, {"namespace", "kube-system"}}}});
    for (int pod = 0; pod < pod_count; ++pod) TRY(add_pod(pod));
    for (int service = 0; service < service_count; ++service) {
      const std::string name = "app-" + std::to_string(service);
      const Json spec = {{"selector", {{"matchLabels", {{"app", name}}}}},
                         {"port", served_port},
                         {"requestLine", "GET /healthz HTTP/1.0"},
                         {"interval", 2000}};
      api_.put(health::health_checks, {{"metadata", {{"name", name}, {"namespace", "default"}}}, {"spec", spec}});
    }
    for (int node = 0; node < node_count; ++node) {
      const std::string name = node_name(node), address = address_on(node, 1);
      const Json status = {{"addresses", Json::array({{{"type", "InternalIP"}, {"address", address}}})},
                           {"conditions", Json::array({{{"type", "Ready"}, {"status", "True"}}})}};
      api_.put(client::types::nodes, {{"metadata", {{"name", name}}}, {"status", status}});
      TRY(spawn(health::agent_name,
                {"--node-name=" + name, "--node-address=" + address, "--state-dir=" + folder_ + "/" + name, "--kubelet-dir=" + folder_}));
    }
    return spawn("health-checker", {"--metrics-port=0"});
  }

  Result<void> add_pod(int number) {
    const std::string name = "pod-" + std::to_string(number);
    runtime::ListenOptions options;
    options.at = {address_on(number % node_count, 2 + number / node_count), served_port};
    TRY(auto listener, runtime_.network().listen(options));
    tasks_.spawn(name, containers_.serve(std::move(listener)));
    const Json container = {
        {"name", "app"}, {"containerID", "containerd://" + runtime_.random().name_suffix(64)}, {"state", {{"running", Json::object()}}}};
    api_.put(
        client::types::pods,
        {{"metadata",
          {{"name", name}, {"namespace", "default"}, {"labels", {{"app", "app-" + std::to_string(number * service_count / pod_count)}}}}},
         {"spec", {{"nodeName", node_name(number % node_count)}, {"containers", Json::array({{{"name", "app"}}})}}},
         {"status", {{"phase", "Running"}, {"podIP", options.at.address}, {"containerStatuses", Json::array({container})}}}});
    return runtime::success();
  }

  Result<void> spawn(const std::string& program, std::vector<std::string> arguments) {
    runtime::ProcessSpec spec;
    spec.executable = fs::path(skidpad_program()).parent_path() / "controllers" / program;
    spec.arguments = std::move(arguments);
    spec.arguments.push_back("--kubeconfig=" + folder_ + "/kubeconfig");
    TRY(auto process, runtime_.processes().spawn(std::move(spec)));
    processes_.push_back(std::move(process));
    return runtime::success();
  }

  Task<void> serve_api() { co_await api_.serve(runtime_, served_port, api_address); }
  Task<void> answer(const runtime::HttpRequest&, runtime::HttpResponder& responder) {
    ++answered_;
    runtime::HttpResponse response;
    response.body = "ok";
    (void)co_await responder.send(std::move(response));
  }
  std::int64_t healthy_count() {
    std::int64_t count = 0;
    for (const auto& [key, check] : api_.all(health::health_checks)) count += runtime::integer_at(check, {"status", "healthy"});
    return count;
  }
  double cpu_seconds() const {
    double total = 0;
    for (const auto& process : processes_) total += cpu_seconds_of(*process);
    return total;
  }

  runtime::Runtime& runtime_;
  std::string folder_;
  client::testing::SmallApi api_;
  runtime::HttpServer containers_;
  std::vector<std::unique_ptr<runtime::Process>> processes_;
  double answered_ = 0;
  runtime::TaskGroup tasks_;
};

void thousand_containers(benchmark::State& state) {
  rlimit files{};
  ::getrlimit(RLIMIT_NOFILE, &files);
  files.rlim_cur = files.rlim_max;
  ::setrlimit(RLIMIT_NOFILE, &files);
  char place[] = "/tmp/skidpad-bench-XXXXXX";
  const std::string folder = ::mkdtemp(place);
  for (auto _ : state) {
    runtime::RealRuntimeOptions options;
    options.stops_on_signal = true;  // so that Ctrl-C ends the agents too
    runtime::RealRuntime runtime(options);
    CheckedCluster cluster(runtime, folder);
    try {
      if (const auto measured = runtime.run_until_complete(cluster.measure(state)); !measured) {
        state.SkipWithError(measured.error().message.c_str());
      }
    } catch (const runtime::Cancelled&) {
      state.SkipWithError("interrupted");
    }
  }
  fs::remove_all(folder);
}
BENCHMARK(thousand_containers)->UseManualTime()->Iterations(1)->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
