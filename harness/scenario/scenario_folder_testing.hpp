/// @file scenario_folder_testing.hpp
/// For tests of files that name scenarios: a folder with bundled suites and a user's scenario. It is deleted with this object.
/// bundled/conformance: first, second, real-only (driver process), pinned (v1.31.14), frozen (stop_process)
/// bundled/regression: old
/// bundled/controllers/my_healer: moved, unnamed
/// own/mine.yaml
#pragma once

#include <stdlib.h>

#include <filesystem>
#include <fstream>
#include <string>

namespace skidpad::scenario {

class ScenarioFolder {
 public:
  ScenarioFolder() {
    char name[] = "/tmp/skidpad-names-XXXXXX";
    path_ = ::mkdtemp(name);
    add("bundled/conformance", "first");
    add("bundled/conformance", "second");
    add("bundled/conformance", "real-only", "drivers: [process]\n");
    add("bundled/conformance", "pinned", "", ", release: v1.31.14");
    add("bundled/conformance", "frozen", "", "", "{kind: stop_process, process: kubelet, target: one_worker, duration: 5s}");
    add("bundled/regression", "old", "drivers: [process]\n");
    add("bundled/controllers/my_healer", "moved");
    add("bundled/controllers/my_healer", "unnamed");
    add("own", "mine");
  }
  ~ScenarioFolder() { std::filesystem::remove_all(path_); }
  ScenarioFolder(const ScenarioFolder&) = delete;

  std::string path(const std::string& below) const { return path_ / below; }
  std::string write(const std::string& name, const std::string& text) const {
    std::filesystem::create_directories((path_ / name).parent_path());
    std::ofstream(path(name)) << text;
    return path(name);
  }
  void add(const std::string& folder, const std::string& name, const std::string& more = "", const std::string& topology = "",
           const std::string& fault = "{kind: kill_process, target: one_worker, process: kubelet}") const {
    write(folder + "/" + name + ".yaml", "# It comes back.\nname: " + name + "\n" + more +
                                             "topology: {type: standalone, etcd: 1, control_plane: 1, workers: 0" + topology +
                                             "}\nsteady_state: {hold: 5s, within: 5m, nodes_ready: all}\nfaults: [" + fault +
                                             "]\nblast_radius: {nodes: 1, roles: [control_plane, etcd, worker]}\nexpect: {guarantees: "
                                             "[nothing_left_behind]}\ndeadline: 5m\n");
  }

 private:
  std::filesystem::path path_;
};

}  // namespace skidpad::scenario
