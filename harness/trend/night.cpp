#include "harness/trend/night.hpp"

#include <sys/stat.h>

#include <algorithm>
#include <filesystem>
#include <map>

#include "harness/history/run_directory.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::trend {
namespace {

namespace fs = std::filesystem;
using runtime::WallTime;

Json parse(const std::string& text, const std::string& where) {
  auto json = runtime::parse_json(text, 100);
  if (!json) throw UsageError(where + ": document: " + json.error().message);
  return std::move(json).value();
}

WallTime time_of(const std::string& text, const std::string& where) {
  WallTime time;
  if (!runtime::parse_rfc3339(text, time)) {
    throw UsageError(where + ": started_at: \"" + text + "\" is not a time; expected one such as 2026-12-20T01:00:00Z");
  }
  return time;
}

/// Simulated runs have no wall-clock time, so the time of their first file counts as their start.
WallTime time_of_file(const std::string& path) {
  struct stat status{};
  return ::stat(path.c_str(), &status) == 0 ? WallTime(std::chrono::seconds(status.st_mtim.tv_sec)) : WallTime();
}

bool is_file(const fs::path& path) {
  std::error_code error;
  return fs::is_regular_file(path, error);
}

/// Prefixes each run's directory with `directory`, so that it can be opened directly.
void place(std::vector<Result>& results, const std::string& directory) {
  for (Result& result : results) {
    if (!result.directory.empty()) result.directory = directory + "/" + result.directory;
  }
}

std::vector<fs::path> folders_in(const fs::path& directory) {
  std::vector<fs::path> folders;
  std::error_code error;
  for (fs::directory_iterator at(directory, error), end; !error && at != end; at.increment(error)) {
    if (at->is_directory(error)) folders.push_back(at->path());
  }
  std::sort(folders.begin(), folders.end());
  return folders;
}

bool holds_runs(const fs::path& directory) {
  const std::vector<fs::path> folders = folders_in(directory);
  return std::any_of(folders.begin(), folders.end(), [](const fs::path& folder) { return is_file(folder / history::file_name::result); });
}

Night read_night(const fs::path& directory) {
  Night night;
  night.directory = directory.string();
  night.parts = {night.directory};
  const Json header = history::read_night_header(night.directory);
  night.begun = time_of(runtime::text_at(header, {"started_at"}), night.directory + "/" + history::night_file::header);
  night.results = history::read_night_results(night.directory);
  place(night.results, night.directory);
  if (const std::string shard = runtime::text_at(header, {"shard"}); !shard.empty()) {
    night.matrix = runtime::text_at(header, {"skidpad_version"}) +
                   runtime::find(header, {"matrix"}).dump(-1, ' ', false, Json::error_handler_t::replace);
    night.shards = {shard};
  }
  return night;
}

struct TimedResult {
  WallTime begun;
  Result result;
};

/// Converts a run's result.json to the form of results.jsonl.
TimedResult read_run(const fs::path& directory) {
  const std::string file = (directory / history::file_name::result).string(),
                    header_file = (directory / history::file_name::header).string();
  const Json json = parse(history::read_file(file), file);
  TimedResult run{time_of_file(file), {}};
  try {
    run.result = history::night_result_of_run(json);
  } catch (const UsageError& wrong) {
    throw UsageError(file + ": " + wrong.what());
  }
  run.result.directory = directory.string();
  if (!is_file(header_file)) return run;
  run.begun = time_of_file(header_file);
  const std::string started = runtime::text_at(parse(history::read_file(header_file), header_file), {"started_at"});
  if (!started.empty()) run.begun = time_of(started, header_file);
  return run;
}

/// Each run of the same cell counts as one attempt.
void count_attempts(std::vector<Result>& results) {
  std::map<std::vector<std::string>, std::int64_t> attempts;
  for (Result& result : results) {
    result.attempt =
        ++attempts[{result.scenario, result.driver, result.release, result.topology, result.profile, std::to_string(result.seed)}];
  }
}

std::string day_of(WallTime time) { return runtime::format_rfc3339(time).substr(0, 10); }

std::vector<Night> read_runs(const fs::path& directory, bool by_day) {
  std::vector<TimedResult> runs;
  for (const fs::path& folder : folders_in(directory)) {
    if (is_file(folder / history::file_name::result)) runs.push_back(read_run(folder));
  }
  std::stable_sort(runs.begin(), runs.end(), [](const TimedResult& a, const TimedResult& b) { return a.begun < b.begun; });
  std::vector<Night> nights;
  for (TimedResult& run : runs) {
    if (nights.empty() || (by_day && day_of(run.begun) != day_of(nights.back().begun))) {
      nights.push_back({"", directory.string(), run.begun, {}});
    }
    nights.back().results.push_back(std::move(run.result));
  }
  for (Night& night : nights) count_attempts(night.results);
  return nights;
}

void add(std::vector<Night>& nights, std::vector<Night> more) { std::move(more.begin(), more.end(), std::back_inserter(nights)); }

void read_folder(const std::string& directory, bool alone, std::vector<Night>& nights, std::vector<std::string>& notes) {
  std::error_code error;
  if (!fs::is_directory(directory, error)) {
    throw UsageError(directory + ": no such folder; expected one with a night or with run directories");
  }
  if (history::holds_night(directory)) return nights.push_back(read_night(directory));
  if (is_file(fs::path(directory) / history::file_name::result)) {
    throw UsageError(directory + ": is a single run; expected the folder that it is in");
  }
  const std::vector<fs::path> folders = folders_in(directory);
  const bool holds_nights =
      std::any_of(folders.begin(), folders.end(), [](const fs::path& folder) { return history::holds_night(folder.string()); });
  if (!holds_nights && holds_runs(directory)) return add(nights, read_runs(directory, alone));
  const std::size_t before = nights.size();
  for (const fs::path& folder : folders) {
    if (history::holds_night(folder.string())) {
      nights.push_back(read_night(folder));
    } else if (holds_runs(folder)) {
      add(nights, read_runs(folder, false));
    } else if (is_file(folder / history::file_name::result)) {
      notes.push_back(folder.string() + ": is a single run beside nights, and was passed over");
    } else {
      notes.push_back(folder.string() + ": holds neither a night nor runs, and was passed over");
    }
  }
  if (nights.size() == before) {
    throw UsageError(directory + ": holds neither a night nor runs; expected night.json, or folders with result.json");
  }
}

/// Whether `part` was made by another machine in the same night.
bool belongs_to(const Night& night, const Night& part) {
  constexpr std::chrono::hours apart_max(12);
  const auto count_of = [](const std::string& shard) { return shard.substr(shard.find('/')); };
  return !part.shards.empty() && !night.shards.empty() && night.matrix == part.matrix && part.begun - night.begun < apart_max &&
         count_of(night.shards.front()) == count_of(part.shards.front()) &&
         std::find(night.shards.begin(), night.shards.end(), part.shards.front()) == night.shards.end();
}

/// @param nights  in order of time
std::vector<Night> with_parts_joined(std::vector<Night> nights) {
  std::vector<Night> joined;
  for (Night& night : nights) {
    const auto whole = std::find_if(joined.begin(), joined.end(), [&night](const Night& before) { return belongs_to(before, night); });
    if (whole == joined.end()) {
      joined.push_back(std::move(night));
      continue;
    }
    std::move(night.results.begin(), night.results.end(), std::back_inserter(whole->results));
    whole->shards.push_back(night.shards.front());
    whole->parts.push_back(night.directory);
  }
  return joined;
}

void name_nights(std::vector<Night>& nights) {
  std::map<std::string, int> in_day;
  for (const Night& night : nights) ++in_day[day_of(night.begun)];
  std::map<std::string, int> same;
  for (Night& night : nights) {
    night.name = day_of(night.begun);
    if (in_day[night.name] > 1) night.name += " " + runtime::format_rfc3339(night.begun).substr(11, 5);
    if (const int number = ++same[night.name]; number > 1) night.name += " (" + std::to_string(number) + ")";
  }
}

}  // namespace

std::vector<Night> read_nights(const std::vector<std::string>& directories, std::vector<std::string>& notes) {
  std::vector<Night> nights;
  for (const std::string& directory : directories) read_folder(directory, directories.size() == 1, nights, notes);
  std::stable_sort(nights.begin(), nights.end(), [](const Night& a, const Night& b) { return a.begun < b.begun; });
  nights = with_parts_joined(std::move(nights));
  // A night that was stopped before its first run ended has no results, and must not look as if nothing fails.
  const bool says_something = std::any_of(nights.begin(), nights.end(), [](const Night& night) { return !night.results.empty(); });
  std::erase_if(nights, [&](const Night& night) {
    const bool empty = says_something && night.results.empty();
    if (empty) notes.push_back(night.directory + ": has no results, and was passed over");
    return empty;
  });
  name_nights(nights);
  return nights;
}

}  // namespace skidpad::trend
