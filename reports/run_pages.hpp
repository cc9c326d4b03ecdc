/// @file run_pages.hpp
/// Pages of `skidpad serve`: all runs below a folder, one run while it goes on, a folder's files.
/// Promise: pure text from data, every recorded text escaped. A page that is open follows what changes, by asking for itself again.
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
  bool is_running = false;                ///< without either, it was broken off
  std::string phase;                      ///< of a run that goes on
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

/// A path as part of an address; slashes stay.
std::string encoded_path(std::string_view path);

}  // namespace skidpad::reports
