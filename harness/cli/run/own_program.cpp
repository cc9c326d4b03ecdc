#include "harness/cli/run/own_program.hpp"

#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <map>

#include "harness/cli/assets.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/scenario/own_program.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

}  // namespace

void install_own_controller(const language::Settings& own_controller, driver::process::Programs& programs) {
  cluster::Component& component = programs.components[std::string(cluster::own_controller().program)];
  for (const char* name : {"PATH", "HOME"}) {
    if (const char* value = std::getenv(name)) component.environment[name] = value;
  }
  programs.visible_paths.push_back(own_controller.text(cluster::folder_key));
  const std::string program = scenario::own_program_file(own_controller);
  if (!program.empty()) show(program, programs);
  // What starts it is in the pod's command; this only must not be called as that is.
  component.executable = program.empty() ? "/usr/bin/env" : program;
}

history::Binary describe_own_controller(const language::Settings& own_controller) {
  history::Binary binary;
  binary.owner = "yours";
  binary.path = scenario::own_program_file(own_controller);
  if (!binary.path.empty()) binary.sha256 = sha256_of_file(binary.path);
  binary.version = binary.sha256.substr(0, 12);
  if (binary.path.empty()) binary.path = own_controller.text(cluster::command_key);
  return binary;
}

std::vector<reports::ProgramLog> own_controller_logs(const std::string& run_directory) {
  constexpr std::size_t lines_max = 100;
  const std::string program(cluster::own_controller().program);
  /// By pod and start, because file times only show when the logs were copied.
  std::map<std::pair<std::string, int>, reports::ProgramLog> found;
  std::error_code error;
  for (fs::directory_iterator machine(run_directory + "/logs", error), end; !error && machine != end; machine.increment(error)) {
    std::error_code none;
    for (fs::directory_iterator pod(machine->path() / "disk/var/lib/kubelet/log/pods", none); !none && pod != end; pod.increment(none)) {
      if (!pod->path().filename().string().starts_with("kube-system_" + program + "-")) continue;
      for (fs::directory_iterator log(pod->path() / program, none); !none && log != end; log.increment(none)) {
        if (log->path().extension() != ".log") continue;
        reports::ProgramLog own{fs::relative(log->path(), run_directory, none), {}};
        std::ifstream lines(log->path());
        for (std::string line; std::getline(lines, line);) {
          if (own.lines.size() == lines_max) own.lines.erase(own.lines.begin());
          own.lines.push_back(std::move(line));
        }
        found.emplace(std::pair(pod->path().string(), std::atoi(log->path().stem().c_str())), std::move(own));
      }
    }
  }
  std::vector<reports::ProgramLog> logs;
  for (auto& [start, log] : found) logs.push_back(std::move(log));
  return logs;
}

}  // namespace skidpad::cli
