#include "harness/night/run_set.hpp"

#include <algorithm>
#include <filesystem>

#include "harness/history/run_directory.hpp"
#include "harness/night/night_folder.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::night {
namespace {

namespace fs = std::filesystem;

double measured_seconds(const Json& object, const char* field) {
  const Json& value = runtime::find(object, {field});
  if (!value.is_number() || value.get<double>() < 0) throw UsageError(std::string(field) + ": is not a time; expected a number of seconds");
  return value.get<double>();
}

bool holds_result(const fs::path& directory) {
  std::error_code ignored;
  return fs::is_regular_file(directory / history::file_name::result, ignored);
}

/// Also returns the name of the run's scenario.
std::pair<std::string, MeasuredRun> read_measured_run(const fs::path& directory) {
  const std::string file = directory / history::file_name::result;
  const auto parsed = runtime::parse_json(history::read_file(file));
  if (!parsed) throw UsageError(file + ": " + parsed.error().message + "; expected the result of a run");
  const Json& json = parsed.value();
  if (!json.is_object()) throw UsageError(file + ":1: document: is not an object; expected the result of a run");
  try {
    const RunResult result = run_result_of(history::night_result_of_run(json));
    MeasuredRun run{.verdict = result.verdict, .timer_profile = result.cell.profile, .recovery_seconds = result.recovery_seconds};
    if (const Json& floor = runtime::find(json, {"floor"}); !floor.is_null()) {
      run.floor_seconds = measured_seconds(floor, "shortest_seconds");
    }
    for (const Json& probe : runtime::list_at(json, {"probes"})) {
      run.downtime_seconds[runtime::text_at(probe, {"probe"})] = measured_seconds(probe, "downtime_seconds");
    }
    return {result.cell.scenario, std::move(run)};
  } catch (const UsageError& error) {
    throw UsageError(file + ": " + error.what());
  }
}

void add_only_run(RunSet& set, std::pair<std::string, std::optional<MeasuredRun>> run) {
  const auto [added, is_new] = set.runs.insert(std::move(run));
  if (!is_new) throw UsageError(set.name + ": has several runs of " + added->first + "; expected one run of each scenario");
}

void add_runs_of_night(RunSet& set, const Night& night) {
  for (const Cell& cell : night.header.cells) add_only_run(set, {cell.scenario, std::nullopt});
  for (const RunResult& result : night.results) {
    const fs::path directory = fs::path(night.directory) / result.directory;
    const MeasuredRun summary{.verdict = result.verdict, .timer_profile = result.cell.profile, .recovery_seconds = result.recovery_seconds};
    set.runs[result.cell.scenario] = holds_result(directory) ? read_measured_run(directory).second : summary;
  }
}

RunSet read_run_set(const std::string& directory) {
  std::error_code error;
  const fs::directory_iterator entries(directory, error);
  if (error) throw UsageError(directory + ": " + error.message() + "; expected a directory of runs");
  RunSet set{.name = directory};
  if (holds_night(directory)) {
    add_runs_of_night(set, read_night(directory));
  } else if (holds_result(directory)) {
    add_only_run(set, read_measured_run(directory));
  } else {
    for (const fs::path& entry : entries) {
      if (holds_result(entry)) add_only_run(set, read_measured_run(entry));
    }
  }
  return set;
}

std::string last_part_of(const std::string& directory) { return (fs::path(directory) / "").parent_path().filename(); }

}  // namespace

std::vector<RunSet> read_run_sets(const std::vector<std::string>& directories) {
  std::vector<RunSet> sets;
  for (const std::string& directory : directories) {
    sets.push_back(read_run_set(directory));
    if (std::ranges::count(directories, last_part_of(directory), last_part_of) == 1) sets.back().name = last_part_of(directory);
  }
  if (std::ranges::all_of(sets, [](const RunSet& set) { return set.runs.empty(); })) {
    throw UsageError("directory: none has a run; expected what `skidpad run --out` wrote");
  }
  return sets;
}

}  // namespace skidpad::night
