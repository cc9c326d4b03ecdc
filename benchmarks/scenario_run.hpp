/// @file scenario_run.hpp
/// One `skidpad run` of a scenario on real processes, for benchmarks that read what it recorded.
#pragma once

#include <cstdlib>
#include <filesystem>
#include <fstream>

#include "benchmarks/skidpad_command.hpp"
#include "harness/runtime/json.hpp"

namespace skidpad {

class ScenarioRun {
 public:
  ScenarioRun(const std::string& name, const char* scenario) : folder_(make_folder()), file_(folder_ / (name + ".yaml")) {
    std::ofstream(file_) << scenario;
  }
  ScenarioRun(const ScenarioRun&) = delete;
  ScenarioRun& operator=(const ScenarioRun&) = delete;
  ~ScenarioRun() { std::filesystem::remove_all(folder_); }

  /// The run directory. The next run replaces it.
  std::filesystem::path record() const { return folder_ / "run"; }
  /// Runs the scenario and returns its result.json; null if it did not pass.
  Json run(const std::string& flag = "--seed=1") const {
    std::filesystem::remove_all(record());
    if (run_skidpad({"run", file_.string(), "--driver=process", flag, "--out=" + record().string()}) != 0) return {};
    std::ifstream file(record() / "result.json");
    const Json result = Json::parse(file, nullptr, false);
    return result.is_object() ? result : Json();
  }

 private:
  static std::filesystem::path make_folder() {
    char place[] = "/tmp/skidpad-bench-XXXXXX";
    return ::mkdtemp(place);
  }

  std::filesystem::path folder_, file_;
};

}  // namespace skidpad
