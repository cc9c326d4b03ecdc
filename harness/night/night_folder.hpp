/// @file night_folder.hpp
/// The folder of a night: night.json says what was wanted, results.jsonl what each finished run showed, runs/ holds the runs.
/// docs/reference/formats.md has the format. Promise: a result that was added outlives a SIGKILL. What a killed night left, a cut-off last
/// line, is taken for a run that has to be made again.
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
  std::vector<std::pair<std::string, std::string>> scenario_files;  ///< name, and file as people know it
  std::vector<std::string> named_scenarios;  ///< by a word of their own, and not only as part of a group
  std::optional<Shard> shard;
  std::vector<Cell> cells;              ///< wanted
  /// Of a shard: those of the others, so that a merge can name what it lacks; parts of former releases have none.
  std::vector<Cell> cells_elsewhere;
  std::set<Shard> parts;                ///< of a merged night: those that are in it
  /// The SHA-256 of "skidpad" and of real binaries, such as "v1.33.12/kube-apiserver"; several where parts differ. A version is the same
  /// for many builds.
  std::map<std::string, std::set<std::string>> programs;
};

struct Night {
  std::string directory;
  NightHeader header;
  std::vector<RunResult> results;       ///< in the order in which they ended
};

using history::holds_night;
/// Throws UsageError with file, line and field.
Night read_night(const std::string& directory);

std::string to_text(const NightHeader& header);
void write_header(const std::string& directory, const NightHeader& header);

/// Adds results as runs end. A line that was cut off is taken away first.
class ResultWriter {
 public:
  explicit ResultWriter(const std::string& directory);
  /// Throws UsageError when the disk does not take it.
  void add(const RunResult& result);

 private:
  history::FileSink file_;
};

}  // namespace skidpad::night
