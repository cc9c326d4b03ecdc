/// @file graded_runs.hpp
/// Runs several scenarios in sequence on an existing cluster, with one folder, one page and one grade for all of them.
/// Promise: the folder has the format of a night (harness/night/night_folder.hpp), which `skidpad trend` and `serve` read. Scenarios that
/// already have a result in it are not run again.
#pragma once

#include "harness/night/night_folder.hpp"

namespace skidpad::cli {

class GradedRuns {
 public:
  struct Wanted {
    std::string scenario;
    std::string file;
    bool is_named = false;  ///< named by the user, not only part of a group
  };
  /// @param out  "" = a new folder below run/
  GradedRuns(const std::string& out, std::string driver, std::uint64_t seed, std::vector<Wanted> wanted);

  /// Call this once the cluster exists. Throws UsageError if the folder belongs to another cluster.
  void begin(const std::string& cluster, const std::string& release);
  bool has(const std::string& scenario) const;
  /// The directory for the scenario's run. Removes what an interrupted run left there.
  std::string directory_of(const std::string& scenario) const;
  void does_not_apply(const std::string& scenario, const std::string& reason);
  /// Takes the result from the run's directory.
  void ended(const std::string& scenario);
  /// Writes the page and prints the grade. Returns the exit code for all results in the folder.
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
