// Measures what a night costs in addition to its runs.
// Overhead: a run that does not apply to the simulator ends at once, so its remaining time is the matrix's own work, including judging and
// reports.
// Merge: two parts with 5,000 results each, as text, without run directories.
// Page: the report of a night with 1,000 runs, in a browser.
#include <benchmark/benchmark.h>
#include <fcntl.h>
#include <sys/resource.h>
#include <unistd.h>

#include <cstdio>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <sstream>

#include "harness/cli/night/matrix_command.hpp"
#include "harness/cli/night/night_report.hpp"
#include "harness/night/night_folder.hpp"
#include "harness/night/night_reports.hpp"

namespace skidpad {
namespace {

namespace fs = std::filesystem;

/// A temporary folder. Also silences standard output while it exists, because the benchmark's own report goes there.
class Workplace {
 public:
  Workplace() : output_(::dup(1)) {
    char place[] = "/tmp/skidpad-bench-XXXXXX";
    path_ = ::mkdtemp(place);
    const int nothing = ::open("/dev/null", O_WRONLY);
    ::dup2(nothing, 1);
    ::close(nothing);
  }
  ~Workplace() {
    ::dup2(output_, 1);
    ::close(output_);
    fs::remove_all(path_);
  }
  Workplace(const Workplace&) = delete;
  Workplace& operator=(const Workplace&) = delete;
  std::string path(const std::string& below) const { return path_ + "/" + below; }

 private:
  int output_;
  std::string path_;
};

/// CPU time of this process and its runs. It measures the cost of a cell regardless of how busy the machine is.
double processor_seconds() {
  double seconds = 0;
  for (const int who : {RUSAGE_SELF, RUSAGE_CHILDREN}) {
    rusage used{};
    ::getrusage(who, &used);
    for (const timeval& time : {used.ru_utime, used.ru_stime}) {
      seconds += static_cast<double>(time.tv_sec) + static_cast<double>(time.tv_usec) / 1e6;
    }
  }
  return seconds;
}

void cell_overhead(benchmark::State& state) {
  constexpr int cells = 200;
  const Workplace place;
  std::ofstream(place.path("nightly.yaml")) << "scenarios: etcd-removed-members-return\nstop_early: false\nseeds: 1-" << cells << "\n";
  const cli::Installation installation = cli::find_installation();
  cli::MatrixCommand command;
  command.file = place.path("nightly.yaml");
  command.jobs = 1;
  command.quiet = true;
  int night = 0;
  const double before = processor_seconds();
  for (auto _ : state) {
    command.out = place.path("night-" + std::to_string(++night));
    if (cli::run_matrix(installation, command) != 3) state.SkipWithError("the runs were expected not to apply");
  }
  state.counters["processor_seconds_per_cell"] = (processor_seconds() - before) / static_cast<double>(state.iterations() * cells);
  state.counters["seconds_per_cell"] =
      benchmark::Counter(cells, benchmark::Counter::kIsIterationInvariantRate | benchmark::Counter::kInvert);
}
BENCHMARK(cell_overhead)->Iterations(3)->UseRealTime()->Unit(benchmark::kMillisecond);

night::Night part_of(const Workplace& place, std::uint64_t first, std::uint64_t count) {
  night::Night night;
  night.directory = place.path("part-" + std::to_string(first));
  night.header = {.name = "nightly", .started_at = "2026-12-21T01:00:00Z", .skidpad_version = cli::version, .matrix = Json::object()};
  fs::create_directories(night.directory);
  night::ResultWriter writer(night.directory);
  for (std::uint64_t i = first; i < first + count; ++i) {
    night::RunResult result;
    result.cell = {
        "scenario-" + std::to_string(i % 50), "sim", "v1.32." + std::to_string(i / 50 % 10), "overlapping-planes", "kubernetes", i / 500};
    result.verdict = i % 97 == 0 ? check::Verdict::fail : check::Verdict::pass;
    result.recovery_seconds = 100 + static_cast<double>(i % 40);
    result.recovery_limit_seconds = 165;
    result.run_seconds = result.wall_seconds = 2;
    result.started_at = night.header.started_at;
    result.repeat_command = "skidpad run " + result.cell.scenario;
    night.header.cells.push_back(result.cell);
    writer.add(result);
  }
  night::write_header(night.directory, night.header);
  return night;
}

void merge_of_10000(benchmark::State& state) {
  const Workplace place;
  const std::vector<std::string> parts = {part_of(place, 0, 5000).directory, part_of(place, 5000, 5000).directory};
  int night = 0;
  for (auto _ : state) (void)cli::merge_shards(cli::find_installation(), {parts, place.path("night-" + std::to_string(++night)), ""});
}
BENCHMARK(merge_of_10000)->Iterations(3)->UseRealTime()->Unit(benchmark::kMillisecond);

/// The first of these browsers that is installed; "" if none is.
std::string find_browser() {
  const char* folders = std::getenv("PATH");
  std::istringstream path(folders == nullptr ? "" : folders);
  for (std::string folder; std::getline(path, folder, ':');) {
    for (const char* name : {"/chromium", "/chromium-browser", "/google-chrome"}) {
      if (::access((folder + name).c_str(), X_OK) == 0) return folder + name;
    }
  }
  return "";
}

std::string output_of(const std::string& command) {
  std::string text;
  FILE* pipe = ::popen(command.c_str(), "r");
  if (pipe == nullptr) return text;
  char buffer[65536];
  while (const std::size_t count = std::fread(buffer, 1, sizeof buffer, pipe)) text.append(buffer, count);
  ::pclose(pipe);
  return text;
}

/// The page itself records when it had loaded and responded, measured from when the browser began to load it.
void page_of_1000(benchmark::State& state) {
  const std::string browser = find_browser();
  if (browser.empty()) return state.SkipWithError("not measured: no browser; fix: apt-get install chromium");
  const Workplace place;
  const std::string night = part_of(place, 0, 1000).directory;
  (void)cli::tell_night(night, "");
  const std::string command = browser +
                              " --headless --no-sandbox --disable-gpu --no-first-run --disable-background-networking "
                              "--disable-component-update --disable-sync --user-data-dir=" +
                              place.path("browser") + " --dump-dom file://" + night + "/index.html 2>/dev/null";
  double milliseconds = 0;
  for (auto _ : state) {
    const std::string page = output_of(command), mark = "data-ready=\"";
    const std::size_t at = page.find(mark);
    if (at == std::string::npos) return state.SkipWithError("the page never became ready");
    milliseconds += std::stod(page.substr(at + mark.size(), 12));
  }
  state.counters["ready_seconds"] = milliseconds / 1000 / static_cast<double>(state.iterations());
}
BENCHMARK(page_of_1000)->Iterations(3)->UseRealTime()->Unit(benchmark::kMillisecond);

}  // namespace
}  // namespace skidpad

BENCHMARK_MAIN();
