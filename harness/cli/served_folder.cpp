#include "harness/cli/served_folder.hpp"

#include <algorithm>
#include <fstream>
#include <set>

#include "harness/cli/night/night_report.hpp"
#include "harness/history/night_results.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/night/night_reports.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/runtime/usage_error.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;
using reports::ListedNight;
using reports::ListedRun;

constexpr int depth_max = 6;
/// A run without a verdict that records nothing for this long was aborted. Probes alone record every few seconds.
constexpr std::chrono::seconds quiet_max{60};

fs::file_time_type changed_at(const fs::path& file) {
  std::error_code error;
  const auto time = fs::last_write_time(file, error);
  return error ? fs::file_time_type::min() : time;
}

runtime::WallTime wall_time_of(fs::file_time_type time) {
  return runtime::WallTime(std::chrono::duration_cast<runtime::Duration>(std::chrono::file_clock::to_sys(time).time_since_epoch()));
}

/// Null if the file cannot be read: it is being written, or is not one of skidpad's.
Json read_json(const fs::path& file) {
  try {
    auto json = runtime::parse_json(history::read_file(file.string()), 100);
    if (json && json.value().is_object()) return std::move(json).value();
  } catch (const UsageError&) {
  }
  return Json();
}

/// The newest phase, from the end of the trace.
std::string phase_of(const fs::path& trace) {
  constexpr std::streamoff tail = 256 << 10;
  std::ifstream file(trace, std::ios::binary | std::ios::ate);
  const std::streamoff size = file.tellg();
  if (size <= 0) return "";
  file.seekg(std::max<std::streamoff>(0, size - tail));
  std::string phase;
  for (std::string line; std::getline(file, line);) {
    if (line.find("\"phase\"") == std::string::npos) continue;
    const auto event = runtime::parse_json(line, 100);
    if (event && runtime::text_at(event.value(), {"kind"}) == "phase") phase = runtime::text_at(event.value(), {"subject"});
  }
  return phase;
}

}  // namespace

ServedFolder::ServedFolder(const std::string& directory) {
  std::error_code error;
  root_ = fs::canonical(directory, error);
  if (error || !fs::is_directory(root_, error)) throw UsageError(directory + ": no such folder");
}

std::string ServedFolder::path_of(const fs::path& file) const {
  const std::string path = file.lexically_relative(root_).string();
  return path == "." ? "" : path;
}

std::optional<fs::path> ServedFolder::find(std::string_view encoded) const {
  std::string path;
  if (!runtime::percent_decode(encoded, path, false) || path.find('\0') != std::string::npos) return std::nullopt;
  std::error_code error;
  const fs::path real = fs::canonical(root_ / fs::path(path).relative_path(), error);
  if (error) return std::nullopt;
  const auto [root_end, ignored] = std::mismatch(root_.begin(), root_.end(), real.begin(), real.end());
  return root_end == root_.end() ? std::optional(real) : std::nullopt;
}

ListedRun ServedFolder::read_run(const fs::path& folder) {
  const std::string path = path_of(folder);
  const fs::path result = folder / history::file_name::result, header = folder / history::file_name::header;
  const auto ended = changed_at(result);
  if (const auto known = ended_.find(path); known != ended_.end() && known->second.changed == ended) return known->second.run;
  ListedRun run;
  run.path = path;
  const Json about = read_json(header);
  run.scenario = runtime::text_at(about, {"scenario"}, folder.filename().string());
  run.driver = runtime::text_at(about, {"driver"});
  run.release = runtime::text_at(about, {"versions", "kubernetes"});
  run.seed = static_cast<std::uint64_t>(runtime::integer_at(about, {"seed"}));
  if (!runtime::parse_rfc3339(runtime::text_at(about, {"started_at"}), run.begun)) run.begun = wall_time_of(changed_at(header));
  if (ended != fs::file_time_type::min()) {
    const Json judged = read_json(result);
    run.verdict = runtime::text_at(judged, {"verdict"});
    const Json& seconds = runtime::find(judged, {"recovery_seconds"});
    if (seconds.is_number()) run.recovery_seconds = seconds.get<double>();
    if (!run.verdict.empty()) ended_[path] = {ended, run};
    return run;
  }
  const auto newest =
      std::max({changed_at(header), changed_at(folder / history::file_name::trace), changed_at(folder / history::file_name::history)});
  run.is_running = fs::file_time_type::clock::now() - newest < quiet_max;
  if (run.is_running) run.phase = phase_of(folder / history::file_name::trace);
  return run;
}

void ServedFolder::look_into(const fs::path& folder, int depth, reports::RunList& list) {
  std::error_code error;
  if (fs::is_regular_file(folder / history::file_name::header, error)) return list.runs.push_back(read_run(folder));
  for (fs::directory_iterator at(folder, error), end; !error && at != end; at.increment(error)) {
    std::error_code gone;
    if (depth < depth_max && !at->is_symlink(gone) && at->is_directory(gone)) look_into(at->path(), depth + 1, list);
  }
  if (history::holds_night(folder.string())) list.nights.push_back(read_night(folder));
}

/// Lists the night's runs from its own log, because their directories may be gone.
ListedNight ServedFolder::read_night(const fs::path& folder) {
  const std::string path = path_of(folder);
  const auto changed = std::max(changed_at(folder / history::night_file::results), changed_at(folder / history::night_file::header));
  KnownNight& known = nights_[path];
  ListedNight& night = known.night;
  std::error_code error;
  if (known.changed != changed || night.name.empty()) {
    night = {.path = path, .name = folder.filename().string()};
    known.changed = changed;
    try {
      night.name = runtime::text_at(history::read_night_header(folder.string()), {"started_at"}, night.name);
      std::map<std::vector<std::string>, std::string> verdicts;  // the last attempt decides
      for (const history::NightResult& one : history::read_night_results(folder.string())) {
        verdicts[{one.scenario, one.driver, one.release, one.topology, one.profile, std::to_string(one.seed)}] = one.verdict;
      }
      night.runs = verdicts.size();
      for (const auto& [cell, verdict] : verdicts) night.failed += verdict == "fail" || verdict == "unknown" ? 1 : 0;
      const reports::NightPicture picture = night::picture_of(night::read_night(folder.string()));
      const reports::NightCounts counts = reports::count(picture);
      night.verdict = check::name(reports::verdict_of(picture));
      night.failed = counts.fail + counts.unknown;
      night.missing = picture.gaps;
      if (counts.missing > 0) night.missing.push_back(std::to_string(counts.missing) + " not run");
      if (!picture.shard.empty()) night.missing.push_back("only part " + picture.shard);
    } catch (const UsageError&) {
      // The night is from another release, or damaged. Its files can still be viewed.
    }
  }
  night.has_page = fs::is_regular_file(folder / history::night_file::page, error);
  return night;
}

reports::RunList ServedFolder::list() {
  reports::RunList list;
  list.folder = root_.filename().string();
  look_into(root_, 0, list);
  std::stable_sort(list.runs.begin(), list.runs.end(),
                   [](const ListedRun& a, const ListedRun& b) { return a.begun != b.begun ? a.begun > b.begun : a.path < b.path; });
  std::stable_sort(list.nights.begin(), list.nights.end(), [](const ListedNight& a, const ListedNight& b) { return a.name > b.name; });
  return list;
}

const trend::Trend& ServedFolder::trend() {
  const reports::RunList all = list();
  std::set<std::string> folders;
  std::string made_of;
  const auto take = [&](const fs::path& folder, const fs::path& results) {
    folders.insert(folder.string());
    made_of += results.string() + " " + std::to_string(changed_at(results).time_since_epoch().count()) + "\n";
  };
  for (const ListedNight& night : all.nights) take(root_ / night.path, root_ / night.path / history::night_file::results);
  for (const ListedRun& run : all.runs) {
    const fs::path folder = root_ / run.path;
    if (all.nights.empty() && !run.verdict.empty() && !run.path.empty()) take(folder.parent_path(), folder / history::file_name::result);
  }
  if (made_of == trend_of_) return trend_;
  std::vector<std::string> notes;
  trend_ = trend::make_trend(read_nights_with_gaps({folders.begin(), folders.end()}, notes));
  trend_of_ = std::move(made_of);
  return trend_;
}

}  // namespace skidpad::cli
