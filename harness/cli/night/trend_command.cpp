#include "harness/cli/night/trend_command.hpp"

#include <algorithm>
#include <filesystem>
#include <iostream>

#include "harness/cli/night/night_lock.hpp"
#include "harness/cli/night/night_report.hpp"
#include "harness/cli/night/night_store.hpp"
#include "harness/cli/gate/signing.hpp"
#include "harness/history/run_directory.hpp"
#include "harness/runtime/http/http.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/runtime/real/scratch_folder.hpp"
#include "reports/trend.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

/// The relative URL from a page to the report of a run.
std::string relative_link(const fs::path& page, const std::string& directory) {
  const fs::path report = fs::path(directory) / history::file_name::report;
  std::error_code error;
  if (!fs::is_regular_file(report, error)) return "";
  std::string link;
  for (const fs::path& part : fs::relative(report, fs::absolute(page).parent_path(), error)) {
    link += (link.empty() ? "" : "/") + runtime::percent_encode(part.string());
  }
  return error ? "" : link;
}

/// Nights in an object store are fetched without their runs, and keep the names that they have there.
std::vector<trend::Night> read_all_nights(const std::vector<std::string>& asked, std::vector<std::string>& notes) {
  const runtime::ScratchFolder scratch;
  std::vector<std::string> directories;
  std::vector<std::pair<std::string, std::string>> fetched;  ///< local folder, and address in the store
  for (const std::string& one : asked) {
    if (!is_in_store(one)) {
      directories.push_back(one);
      continue;
    }
    fetched.emplace_back(scratch.path() + "/" + std::to_string(fetched.size()), one.substr(0, one.find_last_not_of('/') + 1));
    const std::vector<std::string> nights = fetch_nights(one, fetched.back().first, NightFiles::results);
    directories.insert(directories.end(), nights.begin(), nights.end());
  }
  std::vector<trend::Night> nights = read_nights_with_gaps(directories, notes);
  const auto name_as_there = [&fetched](std::string& path) {
    for (const auto& [folder, address] : fetched) {
      if (path.starts_with(folder)) path.replace(0, folder.size(), address);
    }
  };
  std::for_each(notes.begin(), notes.end(), name_as_there);
  for (trend::Night& night : nights) {
    if (is_night_going_on(night.directory)) notes.push_back(night.directory + ": still in progress; the runs so far are counted");
    if (night.begun > wall_now() + std::chrono::hours(1)) {
      notes.push_back(night.directory + ": says that it began on " + runtime::format_rfc3339(night.begun) + ", which is in the future");
    }
    name_as_there(night.directory);
    for (trend::Result& result : night.results) name_as_there(result.directory);
  }
  return nights;
}

}  // namespace

int tell_trend(const TrendCommand& command) {
  std::vector<std::string> notes;
  const trend::Trend trend = trend::make_trend(read_all_nights(command.directories, notes));
  for (const std::string& note : notes) std::cerr << "note: " << runtime::printable(note) << std::endl;
  const std::string metrics = command.open_metrics.empty() ? "" : reports::trend_metrics(trend) + "# EOF\n";
  if (!command.html.empty()) {
    history::write_whole_file(
        command.html, reports::trend_html(trend, [&](const std::string& directory) { return relative_link(command.html, directory); }));
  }
  if (command.open_metrics == "-") return std::cout << metrics << std::flush, 0;
  if (!command.open_metrics.empty()) history::write_whole_file(command.open_metrics, metrics);
  std::cout << (command.json ? reports::trend_json(trend) : reports::trend_text(trend)) << std::flush;
  return 0;
}

}  // namespace skidpad::cli
