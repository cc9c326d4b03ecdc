/// @file run_pages.hpp
/// Pages of `skidpad serve`: all runs below a folder, one run in progress, a folder's files.
/// Promise: pure text from data, every recorded text escaped. An open page stays current by fetching itself again.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "harness/history/record.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::reports {

struct ListedRun {
  std::string path;                       ///< below the folder that is served
  std::string scenario;
  std::string driver;
  std::string release;
  std::uint64_t seed = 0;
  runtime::WallTime begun;
  std::string verdict;                    ///< "" without one
  bool is_running = false;                ///< a run that neither runs nor has a verdict was aborted
  std::string phase;                      ///< of a run in progress
  std::optional<double> recovery_seconds;
};

struct ListedNight {
  std::string path;
  std::string name;
  std::size_t runs = 0;
  std::size_t failed = 0;
  bool has_page = false;                  ///< index.html
  std::string verdict;                    ///< "" if its header cannot be read
  std::vector<std::string> missing;       ///< parts and runs
};

struct RunList {
  std::string folder;                     ///< as the user named it
  std::vector<ListedRun> runs;            ///< newest first
  std::vector<ListedNight> nights;        ///< newest first
};

std::string run_list_html(const RunList& list);
/// What is recorded so far. Nothing is judged before the end.
std::string live_run_html(const history::RunRecord& record, const std::string& path);

struct ListedFile {
  std::string name;                       ///< with a slash at its end for a folder
  std::uint64_t size = 0;
};
std::string file_list_html(const std::string& path, const std::vector<ListedFile>& files);

/// Encodes a path for a URL; slashes stay.
std::string encoded_path(std::string_view path);

}  // namespace skidpad::reports
