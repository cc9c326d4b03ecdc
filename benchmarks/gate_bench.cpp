// Measures a template's verdict that is based on 1,000 runs: deriving it for the first time, and verifying it when these runs have been
// judged before.
#include <benchmark/benchmark.h>
#include <unistd.h>

#include <chrono>
#include <fstream>
#include <iostream>
#include <sstream>

#include "harness/cli/gate/gate_command.hpp"
#include "harness/cli/run_command.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/cli/gate/verify_command.hpp"
#include "harness/gate/files.hpp"

namespace skidpad {
namespace {

namespace fs = std::filesystem;

constexpr int run_count = 1000;

void write(const fs::path& file, const std::string& text) {
  fs::create_directories(file.parent_path());
  std::ofstream(file, std::ios::binary) << text;
}

/// Replaces the first occurrence of `what`.
std::string replaced(std::string text, const std::string& what, const std::string& with) {
  const std::size_t at = text.find(what);
  return at == std::string::npos ? text : text.replace(at, what.size(), with);
}

class Quiet {
 public:
  ~Quiet() { std::cout.rdbuf(before_); }

 private:
  std::ostringstream nowhere_;
  std::streambuf* before_ = std::cout.rdbuf(nowhere_.rdbuf());
};

/// Simulates one node loss, then makes copies of the run that differ as runs with other seeds would.
void make_results(const cli::Installation& installation, const fs::path& folder) {
  cli::RunCommand command;
  command.driver = scenario::DriverName::sim;
  command.scenarios = {"node-loss"};
  command.subject = folder / "template";
  command.out = folder / "results/1";
  command.quiet = true;
  (void)cli::run_scenarios(installation, command);
  const std::string header = gate::read_bytes(folder / "results/1/run.json"), trace = gate::read_bytes(folder / "results/1/trace.jsonl");
  for (int seed = 2; seed <= run_count; ++seed) {
    const fs::path run = folder / "results" / std::to_string(seed);
    write(run / "run.json", replaced(header, "\"seed\": 1", "\"seed\": " + std::to_string(seed)));
    write(run / "trace.jsonl", replaced(trace, "\"text\":\"done\"", "\"text\":\"done " + std::to_string(seed) + "\""));
    for (const char* name : {"history.jsonl", "metrics.jsonl"}) fs::copy_file(folder / "results/1" / name, run / name);
  }
}

double seconds_of(const std::function<int()>& command, benchmark::State& state) {
  const auto begun = std::chrono::steady_clock::now();
  if (command() != 0) state.SkipWithError("the gate did not pass");
  return std::chrono::duration<double>(std::chrono::steady_clock::now() - begun).count();
}

void verdict(benchmark::State& state) {
  char place[] = "/tmp/skidpad-bench-XXXXXX";
  const fs::path folder = ::mkdtemp(place);
  cli::Installation installation = cli::find_installation();
  installation.state_directory = folder / "state";
  write(folder / "template/rancher-compose.yml", ".catalog:\n  name: Kubernetes\n  version: v1.32.13-1\n");
  write(folder / "template/docker-compose.yml", "version: '2'\n");
  write(folder / "policy.yaml", "scenarios: [node-loss]\ndrivers: [sim]\nseeds: [1-" + std::to_string(run_count) + "]\n");
  const gate::PrivateKey key = gate::make_private_key();
  write(folder / "key", key.pem()), write(folder / "key.pub", key.public_half().pem());
  for (auto _ : state) {
    const Quiet quiet;
    make_results(installation, folder);
    cli::GateCommand command{.subject = folder / "template",
                             .policy = folder / "policy.yaml",
                             .results = {folder / "results"},
                             .key = folder / "key",
                             .statement = folder / "verdict.json"};
    state.counters["first_seconds"] = seconds_of([&] { return cli::gate(installation, command); }, state);
    command.key += ".pub";
    state.counters["again_seconds"] = seconds_of([&] { return cli::verify(installation, command); }, state);
  }
  fs::remove_all(folder);
}
BENCHMARK(verdict)->Iterations(1)->Unit(benchmark::kSecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
