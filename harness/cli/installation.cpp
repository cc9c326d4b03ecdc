#include "harness/cli/installation.hpp"

#include <unistd.h>

#include <cstdlib>
#include <filesystem>

#include "harness/cluster/addon.hpp"
#include "harness/runtime/real/own_file.hpp"
#include "harness/runtime/real/path_search.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

std::string environment(const char* name) {
  const char* value = std::getenv(name);
  return value == nullptr ? "" : value;
}

/// In the release archive, the folder with the launchers of skidpad, etcd, etcdctl and strace; empty anywhere else.
fs::path archive_launchers() {
  if (!runtime::is_started_by_loader()) return {};
  const fs::path folder = fs::canonical(runtime::own_file()).parent_path();
  std::error_code error;
  return fs::exists(folder / "ld.so", error) ? folder.parent_path() / "bin" : fs::path();
}

/// Below libexec once installed, else beside the executable.
std::string find_programs_folder(const fs::path& bin) {
  const fs::path installed = bin / "../libexec/skidpad";
  std::error_code error;
  return (fs::is_directory(installed / "fakes", error) ? fs::canonical(installed) : bin).string();
}

/// The installed ones, those of the checkout this build came from, or of the current folder.
std::string find_scenario_folder(const fs::path& bin) {
  for (const fs::path& candidate : {bin / "../share/skidpad/scenarios", bin / "../../scenarios", bin / "../../../scenarios", fs::path("scenarios")}) {
    std::error_code error;
    if (fs::is_directory(candidate / "conformance", error)) return fs::canonical(candidate).string();
  }
  return "";
}

/// Once it has been created, if it is not there yet.
bool can_make_files_in(fs::path folder) {
  std::error_code error;
  while (!fs::exists(folder, error) && folder.has_relative_path()) folder = folder.parent_path();
  return ::access(folder.c_str(), W_OK) == 0;
}

std::string find_state_directory() {
  if (const std::string explicit_place = environment("SKIDPAD_STATE"); !explicit_place.empty()) return explicit_place;
  if (const std::string state = environment("XDG_STATE_HOME"); !state.empty()) return state + "/skidpad";
  const std::string home = environment("HOME");
  for (const auto& [folder, below] : {std::pair(home.c_str(), "/.local/state/skidpad"), {"/var/tmp", "/skidpad"}}) {
    const std::string state = std::string(folder) + below;
    if (*folder != 0 && can_make_files_in(state)) return state;
  }
  return fs::absolute(".skidpad");
}

}  // namespace

Installation find_installation(const std::string& called_as) {
  Installation installation;
  const fs::path launchers = archive_launchers();
  const fs::path executable = launchers.empty() ? fs::canonical(runtime::own_file()) : launchers / "skidpad";
  const fs::path bin = launchers.empty() ? executable.parent_path() : (launchers / "../../../bin").lexically_normal();
  installation.executable = executable.string();
  std::error_code not_there;
  const bool on_path = !called_as.empty() && called_as.find('/') == std::string::npos && fs::equivalent(find_on_path(called_as), executable, not_there);
  installation.command = on_path ? called_as : (bin / executable.filename()).string();
  installation.bin_directory = bin.string();
  installation.programs_folder = find_programs_folder(bin);
  installation.scenario_folder = find_scenario_folder(bin);
  installation.state_directory = find_state_directory();
  return installation;
}

std::string behind_launcher(const std::string& path) {
  std::error_code error;
  const fs::path launchers = archive_launchers(), real = fs::canonical(path, error);
  return launchers.empty() || real.parent_path() != launchers ? path : (launchers / "../lib" / real.filename()).string();
}

void complete_environment() {
  if (const std::string launchers = archive_launchers(); !launchers.empty() && find_on_path("strace").empty()) {
    const std::string path = environment("PATH");
    ::setenv("PATH", ((path.empty() ? "/usr/bin:/bin" : path) + ":" + launchers).c_str(), 1);
  }
  std::error_code error;
  if (::access("/tmp", W_OK) != 0) ::setenv("TMPDIR", fs::current_path(error).c_str(), 0);
}

std::string find_on_path(const std::string& program) { return runtime::find_on_path(program); }

std::string find_etcd() {
  if (const fs::path launchers = archive_launchers(); !launchers.empty()) return launchers / "etcd";
  const std::string found = find_on_path("etcd");
  std::error_code error;
  return found.empty() && fs::is_regular_file("/usr/bin/etcd", error) ? "/usr/bin/etcd" : found;
}

driver::process::Programs programs_of(const Installation& installation) {
  driver::process::Programs programs;
  programs.skidpad = installation.executable;
  for (const char* fake : {"kube-apiserver", "kube-controller-manager", "kube-scheduler", "kubelet", "kube-proxy", "object-store", "workload"}) {
    programs.components[fake].executable = installation.programs_folder + "/fakes/" + fake;
  }
  for (const cluster::Addon* controller : cluster::addons()) {
    if (controller->main == nullptr) continue;
    const std::string program(controller->program);
    programs.components[program].executable = installation.programs_folder + "/controllers/" + program;
  }
  programs.components["etcd"].executable = find_etcd();
  if (const fs::path launchers = archive_launchers(); !launchers.empty()) programs.etcdctl = launchers / "etcdctl";
  programs.visible_paths.push_back(installation.programs_folder);
  if (std::filesystem::exists(installation.scenario_folder)) programs.visible_paths.push_back(installation.scenario_folder);  // for the pods of a night
  return programs;
}

}  // namespace skidpad::cli
