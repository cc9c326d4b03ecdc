/// @file night_folder.hpp
/// The folder of a night: night.json lists the planned runs, results.jsonl has the result of each finished run, and runs/ holds the runs.
/// docs/reference/formats.md has the format.
/// Promise: a result that was added survives a SIGKILL. A truncated last line, as a killed night leaves it, counts as a run that has to be
/// repeated.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "harness/history/sink.hpp"
#include "harness/night/run_result.hpp"

namespace skidpad::night {

/// night.json.
struct NightHeader {
  std::string name;                     ///< of the matrix
  std::string started_at;
  std::string skidpad_version;
  Json matrix;                          ///< as read
  std::vector<std::pair<std::string, std::string>> scenario_files;  ///< name, and the file name that is shown to users
  std::vector<std::string> named_scenarios;  ///< scenarios named individually, not only as part of a group
  std::optional<Shard> shard;
  std::vector<Cell> cells;              ///< wanted
  /// For a shard: the cells of the other shards, so that a merge can name what is missing. Empty in parts from earlier releases.
  std::vector<Cell> cells_elsewhere;
  std::set<Shard> parts;                ///< for a merged night: the shards that it contains
  /// The SHA-256 of "skidpad" and of real binaries, such as "v1.33.12/kube-apiserver"; several if parts differ. A version number would not
  /// do, since many builds share one.
  std::map<std::string, std::set<std::string>> programs;
};

struct Night {
  std::string directory;
  NightHeader header;
  std::vector<RunResult> results;  ///< in the order in which they ended
};

using history::holds_night;
/// Throws UsageError with file, line and field.
Night read_night(const std::string& directory);

std::string to_text(const NightHeader& header);
void write_header(const std::string& directory, const NightHeader& header);

/// Appends results as runs end. A truncated last line is removed first.
class ResultWriter {
 public:
  explicit ResultWriter(const std::string& directory);
  /// Throws UsageError if the result cannot be written.
  void add(const RunResult& result);

 private:
  history::FileSink file_;
};

}  // namespace skidpad::night
