#include "harness/gate/night_log.hpp"

#include <filesystem>

#include "harness/gate/evidence.hpp"
#include "harness/history/night_results.hpp"
#include "harness/history/run_directory.hpp"

namespace skidpad::gate {
namespace {

/// Whether the directory holds the run that the log describes, and not a later run that somebody put in its place.
bool is_still_there(const std::string& directory, const history::NightResult& told) {
  constexpr std::chrono::seconds late_max(5);  // a busy machine starts a run late
  const auto run = read_run_header(directory);
  if (!run) return std::filesystem::exists(directory + "/" + history::file_name::header);  // an unreadable run gets its own refusal
  runtime::WallTime begun, made_at;
  const auto& purpose = run.value().header.made_for;
  if (!purpose || !told.wall_seconds || !runtime::parse_rfc3339(told.started_at, begun) ||
      !runtime::parse_rfc3339(purpose->made_at, made_at)) {
    return true;
  }
  return made_at > begun - late_max && made_at < begun + runtime::from_seconds(*told.wall_seconds) + late_max;
}

}  // namespace

std::vector<RemovedRun> find_removed_runs(const std::set<std::string>& run_directories) {
  namespace fs = std::filesystem;
  std::set<fs::path> nights;
  for (const std::string& directory : run_directories) nights.insert(fs::path(directory).parent_path().parent_path());  // NIGHT/runs/RUN
  std::vector<RemovedRun> removed;
  for (const fs::path& night : nights) {
    for (const history::NightResult& result : history::read_night_results(night.string())) {
      if (result.verdict != "fail" || result.directory.empty() || is_still_there(night / result.directory, result)) continue;
      removed.push_back({night / result.directory, result.scenario, result.reason});
    }
  }
  return removed;
}

}  // namespace skidpad::gate
