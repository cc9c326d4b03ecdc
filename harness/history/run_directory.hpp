/// @file run_directory.hpp
/// The run directory on this host: its file names, recording into it, and reading it back.
/// Promise: reading is strict (UsageError, one line) except for the one thing a killed recorder leaves: a cut-off last line.
#pragma once

#include <functional>
#include <iosfwd>
#include <memory>
#include <string>

#include "harness/history/record.hpp"
#include "harness/history/recorder.hpp"

namespace skidpad::history {

namespace file_name {
inline constexpr const char* header = "run.json";
inline constexpr const char* history = "history.jsonl";
inline constexpr const char* trace = "trace.jsonl";
inline constexpr const char* metrics = "metrics.jsonl";
inline constexpr const char* scenario = "scenario.yaml";  ///< as it ran
inline constexpr const char* result = "result.json";
inline constexpr const char* junit = "junit.xml";
inline constexpr const char* report = "report.html";
inline constexpr const char* jepsen = "history.edn";
}  // namespace file_name

/// The texts of the four recorded files.
struct RunTexts {
  std::string header;
  std::string history;
  std::string trace;
  std::string metrics;
};

/// Data from texts: the pure half of reading. `directory` only begins error texts.
RunRecord decode_run(const RunTexts& texts, const std::string& directory);
/// For one whose header is known; that of `texts` is not looked at.
RunRecord decode_run(Header header, const RunTexts& texts, const std::string& directory);

/// Throws UsageError if there is none.
void expect_run_directory(const std::string& directory);
/// Reads a run directory. Missing metrics and history files are empty; a missing header or trace is an error.
RunRecord read_run_directory(const std::string& directory);

/// Creates the directory and its files and records into them. Refuses a directory that already holds a run.
class RunDirectory {
 public:
  RunDirectory(std::string directory, const Header& header);
  Recorder& recorder() { return *recorder_; }
  const std::string& path() const { return path_; }

 private:
  std::string path_;
  std::unique_ptr<FileSink> history_;
  std::unique_ptr<FileSink> trace_;
  std::unique_ptr<FileSink> metrics_;
  std::unique_ptr<Recorder> recorder_;
};

/// A whole file. UsageError if it cannot be read.
std::string read_file(const std::string& path);
/// Writes a whole file beside its final name and renames it, so that nobody ever reads half of it.
void write_whole_file(const std::string& path, std::string_view text);
/// For a text that is too long to keep in memory.
void write_whole_file(const std::string& path, const std::function<void(std::ostream&)>& write);

}  // namespace skidpad::history
