/// @file served_folder.hpp
/// What `skidpad serve` shows of a folder: its runs and nights, wherever they lie in it, and its files.
/// Promise: no path leads out of the folder, by "..", by a link or by an encoded slash. Unchanged runs are read once.
#pragma once

#include <filesystem>
#include <map>
#include <optional>
#include <string>

#include "harness/trend/trend.hpp"
#include "reports/run_pages.hpp"

namespace skidpad::cli {

class ServedFolder {
 public:
  /// Throws UsageError if it is no folder.
  explicit ServedFolder(const std::string& directory);
  /// Rescans the folder.
  reports::RunList list();
  /// The trend of all nights in the folder or, if there are none, of its runs by day.
  const trend::Trend& trend();
  /// Resolves a URL path, still percent-encoded, to a real path. None if it does not exist, or is not below the folder.
  std::optional<std::filesystem::path> find(std::string_view encoded) const;
  std::string path_of(const std::filesystem::path& file) const;

 private:
  struct Known {
    std::filesystem::file_time_type changed;
    reports::ListedRun run;
  };
  struct KnownNight {
    std::filesystem::file_time_type changed;
    reports::ListedNight night;
  };
  void look_into(const std::filesystem::path& folder, int depth, reports::RunList& list);
  reports::ListedRun read_run(const std::filesystem::path& folder);
  reports::ListedNight read_night(const std::filesystem::path& folder);

  std::filesystem::path root_;
  std::map<std::string, Known> ended_;  ///< by path
  std::map<std::string, KnownNight> nights_;
  trend::Trend trend_;
  std::string trend_of_;                ///< the inputs that the cached trend was built from
};

}  // namespace skidpad::cli
