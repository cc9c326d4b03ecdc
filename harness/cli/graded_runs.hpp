/// @file graded_runs.hpp
/// Several scenarios, one after the other, on a cluster that is there: one folder for all of them, one page, one grade.
/// Promise: the folder is that of a night (harness/night/night_folder.hpp), which `skidpad trend` and `serve` read; what is in it already
/// is not run again.
#pragma once

#include "harness/night/night_folder.hpp"

namespace skidpad::cli {

class GradedRuns {
 public:
  struct Wanted {
    std::string scenario;
    std::string file;
    bool is_named = false;  ///< and not only part of a group
  };
  /// @param out  "" = a new folder below run/
  GradedRuns(const std::string& out, std::string driver, std::uint64_t seed, std::vector<Wanted> wanted);

  /// Told once there is a cluster. Throws UsageError if the folder is about another one.
  void begin(const std::string& cluster, const std::string& release);
  bool has(const std::string& scenario) const;
  /// For its run; emptied of one that was cut off.
  std::string directory_of(const std::string& scenario) const;
  void does_not_apply(const std::string& scenario, const std::string& reason);
  /// Takes the result from the run's directory.
  void ended(const std::string& scenario);
  /// Writes the page and prints the grade; the exit code that follows from all that is in the folder.
  int tell() const;

 private:
  night::Cell cell_of(const std::string& scenario) const;
  void add(night::RunResult result);

  std::string directory_;
  std::string driver_;
  std::uint64_t seed_;
  std::vector<Wanted> wanted_;
  std::optional<night::Night> earlier_;  ///< what the folder held before
  std::unique_ptr<night::ResultWriter> writer_;
};

}  // namespace skidpad::cli
