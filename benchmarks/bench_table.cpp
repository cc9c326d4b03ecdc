// `./dev bench`: runs the benchmark programs beside this one and prints one table: what was measured, what is aimed at, the ratio.
#include <cstdio>
#include <filesystem>
#include <iostream>
#include <optional>

#include "harness/runtime/json.hpp"

namespace {

using skidpad::Json;

enum class Better { more, less };

struct Row {
  const char* program;
  const char* benchmark;  ///< as Google Benchmark names it
  const char* counter;
  double scale;           ///< counter x scale = value in the unit
  const char* title;
  const char* unit;
  std::optional<double> aim;
  Better better;
};

// The aims are the project's own: what a user of a laptop with two cores should get.
const Row rows[] = {
    {"sim_bench", "node_loss", "simulated_seconds_per_second", 1, "simulation: node loss, 11 machines", "x real time", {}, Better::more},
    {"sim_bench", "warm_node_loss", "simulated_seconds_per_second", 1, "simulation: the same, started warm", "x real time", 1000, Better::more},
    {"sim_bench", "idle_week", "cost_ratio", 1, "simulation: two losses a week apart", "x in a row", {}, Better::less},
    {"sim_bench", "node_loss", "events_per_second", 1e-6, "simulation: events", "M/s", {}, Better::more},
    {"large_cluster_bench", "thousand_nodes", "peak_gib", 1, "1,000 nodes, 10,000 pods: peak memory", "GiB", 4, Better::less},
    {"large_cluster_bench", "thousand_nodes", "cpu_seconds", 1, "1,000 nodes: CPU time", "s", {}, Better::less},
    {"large_cluster_bench", "thousand_nodes", "cpu_ratio", 1, "1,000 nodes: CPU time beside 250", "times", 4, Better::less},
    {"large_cluster_bench", "thousand_nodes", "memory_ratio", 1, "1,000 nodes: memory beside 250", "times", 4, Better::less},
    {"up_bench", "up_until_ten_pods_are_ready", "real_time", 1e-3, "up: 8 machines, 10 pods Ready", "s", 3, Better::less},
    {"up_bench", "up_until_ten_pods_are_ready", "up_seconds", 1, "up: 8 machines Ready", "s", {}, Better::less},
    {"up_bench", "up_until_ten_pods_are_ready", "cpu_seconds", 1, "up: CPU time of the whole cluster", "s", {}, Better::less},
    {"up_bench", "up_until_ten_pods_are_ready", "apiserver_mib", 1, "idle kube-apiserver, resident", "MiB", 32, Better::less},
    {"up_bench", "up_until_ten_pods_are_ready", "kubelet_mib", 1, "idle kubelet, resident", "MiB", 12, Better::less},
    {"adoption_bench", "hundred_nodes", "real_time", 1e-3, "100 nodes: discovered and adopted", "s", {}, Better::less},
    {"adoption_bench", "hundred_nodes", "adoption_requests", 1, "100 nodes: ... with requests to the API", "", {}, Better::less},
    {"adoption_bench", "hundred_nodes", "requests_per_second", 1, "100 nodes: requests of a run looking on", "/s", {}, Better::less},
    {"adoption_bench", "hundred_nodes", "own_requests_per_second", 1, "100 nodes: ... beside the cluster's own", "/s", {}, Better::less},
    {"adoption_bench", "hundred_nodes", "resident_mib", 1, "100 nodes: the run, resident", "MiB", {}, Better::less},
    {"adoption_bench", "hundred_nodes", "change_seen_seconds", 1e3, "100 nodes: from a change to its record", "ms", {}, Better::less},
    {"self_hosted_bench", "power_cycle", "pivot_seconds", 1, "self-hosted: bootstrap to pivot done", "s", {}, Better::less},
    {"self_hosted_bench", "power_cycle", "ready_seconds", 1, "self-hosted: ... and 10 pods Ready", "s", 2, Better::less},
    {"self_hosted_bench", "power_cycle", "recovery_seconds", 1, "power cycle of 5 s: recovered", "s", {}, Better::less},
    {"self_hosted_bench", "power_cycle", "over_floor", 1, "power cycle: recovery beside its floor", "times", 1.2, Better::less},
    {"install_bench", "stored_against_fresh", "ratio", 1, "run --stored: CPU time beside fresh", "times", 1, Better::less},
    {"install_bench", "install_200_objects", "real_time", 1e-3, "install: 200 objects ready", "s", 5, Better::less},
    {"data_bench", "redis_verdict", "real_time", 1e-3, "data: verdict on three Redis servers", "s", 180, Better::less},
    {"data_bench", "long_lived_client", "operations_per_second", 1, "data: one long-lived client", "/s", 2000, Better::more},
    {"data_bench", "long_lived_client", "cores_at_2000", 1, "data: ... skidpad's CPU for 2,000/s", "cores", 0.1, Better::less},
    {"data_bench", "long_lived_client", "million_seconds", 1, "data: a million operations judged", "s", 5, Better::less},
    {"data_bench", "long_lived_client", "million_mb", 1, "data: ... peak memory", "MB", 500, Better::less},
    {"upgrade_bench", "upgrade", "upgrade_seconds", 1, "upgrade of 5 nodes, 3 API servers", "s", {}, Better::less},
    {"upgrade_bench", "upgrade", "over_floor", 1, "upgrade: ... beside its timers' floor", "times", {}, Better::less},
    {"apiserver_bench", "apiserver", "gets_per_second", 1, "API server: GET, 16 connections, TLS", "/s", 10'000, Better::more},
    {"apiserver_bench", "apiserver", "creates_per_second", 1, "API server: create, 16 connections", "/s", {}, Better::more},
    {"apiserver_bench", "apiserver", "list_seconds", 1e3, "API server: list of 10,000 objects", "ms", {}, Better::less},
    {"apiserver_bench", "apiserver", "watch_events_per_second", 1, "API server: events to 200 watchers", "/s", {}, Better::more},
    {"apiserver_bench", "apiserver", "watch_delay_p99_seconds", 1e3, "API server: watch delay, p99", "ms", {}, Better::less},
    {"apiserver_bench", "apiserver", "mib_at_0", 1, "API server: resident, no objects", "MiB", 35, Better::less},
    {"apiserver_bench", "apiserver", "mib_at_10000", 1, "API server: resident, 10,000 objects", "MiB", {}, Better::less},
    {"apiserver_bench", "apiserver", "mib_at_100000", 1, "API server: resident, 100,000 objects", "MiB", {}, Better::less},
    {"apiserver_bench", "real_apiserver", "gets_per_second", 1, "real server: GET, 16 connections, TLS", "/s", {}, Better::more},
    {"apiserver_bench", "real_apiserver", "creates_per_second", 1, "real server: create, 16 connections", "/s", {}, Better::more},
    {"apiserver_bench", "real_apiserver", "list_seconds", 1e3, "real server: list of 10,000 objects", "ms", {}, Better::less},
    {"apiserver_bench", "real_apiserver", "watch_events_per_second", 1, "real server: events to 200 watchers", "/s", {}, Better::more},
    {"apiserver_bench", "real_apiserver", "watch_delay_p99_seconds", 1e3, "real server: watch delay, p99", "ms", {}, Better::less},
    {"apiserver_bench", "real_apiserver", "mib_at_0", 1, "real server: resident, no objects", "MiB", {}, Better::less},
    {"apiserver_bench", "real_apiserver", "mib_at_10000", 1, "real server: resident, 10,000 objects", "MiB", {}, Better::less},
    {"apiserver_bench", "real_apiserver", "mib_at_100000", 1, "real server: resident, 100,000 objects", "MiB", {}, Better::less},
    {"etcd_bench", "quorum_loss", "real_time", 1e-3, "etcd operator: quorum lost to full size", "s", 10, Better::less},
    {"etcd_bench", "quorum_loss", "outage_seconds", 1, "etcd operator: nobody served", "s", {}, Better::less},
    {"etcd_bench", "backup_of_100_mb", "real_time", 1e-3, "backup of 100 MB, stored and verified", "s", {}, Better::less},
    {"etcd_bench", "operator_at_rest", "cores", 1, "etcd operator: 100 clusters at rest", "cores", 0.5, Better::less},
    {"etcd_bench", "operator_at_rest", "calls_per_cluster", 1, "etcd operator: ... API calls for each", "/s", 1, Better::less},
    {"etcd_bench", "operator_at_rest", "delay_seconds", 1, "etcd operator: delay while 50 hang", "s", 1, Better::less},
    {"health_bench", "hung_container", "real_time", 1e-3, "hung container: replacement runs", "s", {}, Better::less},
    {"health_bench", "hung_container", "over_floor", 1, "hung container: ... beside its floor", "times", 1.2, Better::less},
    {"health_bench", "thousand_containers", "cores", 1, "1,000 containers: agents and checker", "cores", 0.5, Better::less},
    {"health_bench", "thousand_containers", "checks_per_second", 1, "1,000 containers: checks answered", "/s", {}, Better::more},
    {"gate_bench", "verdict", "first_seconds", 1, "gate: 1,000 results, judged at first", "s", 1, Better::less},
    {"gate_bench", "verdict", "again_seconds", 1, "gate: verdict on them, verified again", "s", 1, Better::less},
    {"matrix_bench", "cell_overhead", "seconds_per_cell", 1e3, "matrix: cost of a cell beside its run", "ms", 50, Better::less},
    {"matrix_bench", "merge_of_10000", "real_time", 1e-3, "merge of 10,000 results, with reports", "s", {}, Better::less},
    {"matrix_bench", "page_of_1000", "ready_seconds", 1, "night report of 1,000 runs, in browser", "s", 2, Better::less},
    {"proxy_bench", "added_to_call", "median_seconds", 1e3, "proxy: added to a recorded write", "ms", 1, Better::less},
    {"proxy_bench", "added_to_call", "p99_seconds", 1e3, "proxy: ... at the 99th percentile", "ms", {}, Better::less},
    {"runtime_bench", "wake", "items_per_second", 1e-6, "runtime: wakeups", "M/s", {}, Better::more},
    {"runtime_bench", "call", "items_per_second", 1e-6, "runtime: child tasks", "M/s", {}, Better::more},
    {"runtime_bench", "timers/100", "items_per_second", 1e-6, "runtime: timers, 100 live", "M/s", {}, Better::more},
    {"runtime_bench", "timers/10000", "items_per_second", 1e-6, "runtime: timers, 10,000 live", "M/s", {}, Better::more},
    {"runtime_bench", "http_in_simulation", "items_per_second", 1e-3, "runtime: simulated HTTP requests", "k/s", {}, Better::more},
};

/// Benchmarks of one program by name, without the "/iterations:3/manual_time" that Google Benchmark appends.
Json run_program(const std::string& path) {
  Json found = Json::object();
  FILE* pipe = ::popen((path + " --benchmark_format=json").c_str(), "r");
  if (pipe == nullptr) return found;
  std::string text;
  char buffer[65536];
  while (const std::size_t count = std::fread(buffer, 1, sizeof buffer, pipe)) text.append(buffer, count);
  ::pclose(pipe);
  const Json report = Json::parse(text, nullptr, false);
  if (!report.is_object() || !report.contains("benchmarks")) return found;
  for (const Json& benchmark : report["benchmarks"]) {
    std::string name = benchmark.value("name", "");
    for (const char* suffix : {"/min_time", "/iterations", "/manual_time"}) name = name.substr(0, name.find(suffix));
    found[name] = benchmark;
  }
  return found;
}

std::string number(double value) {
  char text[32];
  std::snprintf(text, sizeof text, value >= 100 ? "%.0f" : value >= 10 ? "%.1f" : "%.2f", value);
  return text;
}

}  // namespace

int main(int argument_count, char** arguments) {
  std::string only;
  for (int i = 1; i < argument_count; ++i) {
    const std::string argument = arguments[i];
    if (argument == "--assets" && i + 1 < argument_count) {
      ::setenv("SKIDPAD_ASSETS", arguments[++i], 1);  // for the programs started below
    } else if (only.empty() && argument[0] != '-') {
      only = argument;
    } else {
      std::cerr << "usage: bench_table [PROGRAM] [--assets DIR]" << std::endl;
      return 64;
    }
  }
  const bool real_ones = ::getenv("SKIDPAD_ASSETS") != nullptr;
  const auto folder = std::filesystem::canonical("/proc/self/exe").parent_path();
  std::map<std::string, Json> measured;
  for (const Row& row : rows) {  // all of them first, so that their output does not break up the table
    if (!only.empty() && only != row.program) continue;
    if (!measured.count(row.program)) measured[row.program] = run_program(folder / row.program);
  }
  std::printf("%-38s %10s %-12s %8s  %s\n", "WHAT", "MEASURED", "UNIT", "AIM", "RATIO (above 1: better than the aim)");
  int code = 0;
  for (const Row& row : rows) {
    if (!only.empty() && only != row.program) continue;
    if (!real_ones && std::string_view(row.benchmark).substr(0, 5) == "real_") continue;
    const Json& of_program = measured[row.program];
    const Json benchmark = of_program.value(row.benchmark, Json::object());
    if (benchmark.value("error_occurred", false) || !benchmark.contains(row.counter)) {
      const std::string why = benchmark.value("error_message", "did not run");
      std::printf("%-38s %10s %-12s %8s  %s\n", row.title, "-", row.unit, "", why.c_str());
      if (!why.starts_with("not measured")) code = 1;
      continue;
    }
    const double value = benchmark[row.counter].get<double>() * row.scale;
    std::string ratio;
    if (row.aim) ratio = number(row.better == Better::more ? value / *row.aim : *row.aim / value);
    std::printf("%-38s %10s %-12s %8s  %s\n", row.title, number(value).c_str(), row.unit, row.aim ? number(*row.aim).c_str() : "", ratio.c_str());
    std::fflush(stdout);
  }
  return code;
}
