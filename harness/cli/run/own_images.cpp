#include "harness/cli/run/own_images.hpp"

#include <cstdlib>
#include <set>

#include "harness/driver/process/package_advice.hpp"
#include "harness/operators/exploring/trial_files.hpp"
#include "harness/runtime/real/path_search.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/install/user_files.hpp"

namespace skidpad::cli {
namespace {

namespace fs = std::filesystem;

std::string find_oci_runtime() {
  for (const char* name : {"crun", "runc", "/usr/sbin/runc"}) {
    if (const std::string found = runtime::find_on_path(name); !found.empty()) return fs::absolute(found);
  }
  return "";
}

std::map<std::string, std::string> environment_of_image_program(const fs::path& program) {
  const char *path = std::getenv("PATH"), *home = std::getenv("HOME");
  // Not the user's home, where a client would find the kubeconfig of another cluster.
  std::map<std::string, std::string> environment{{"HOME", "/"}};
  environment["PATH"] = (path == nullptr ? "" : std::string(path) + ":") +
                        "/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin:" + program.parent_path().string();
  if (home != nullptr) environment["PYTHONUSERBASE"] = std::string(home) + "/.local";
  return environment;
}

}  // namespace

std::string missing_oci_runtime(const scenario::Scenario& scenario) {
  for (const auto& [pattern, source] : scenario.images) {
    if (source.archive && find_oci_runtime().empty()) {
      return scenario::image_key(pattern) + " is an archive, which needs crun or runc; fix: " + driver::process::install_advice("crun");
    }
  }
  return "";
}

void install_own_images(const scenario::Scenario& scenario, driver::process::ProcessDriverOptions& options) {
  if (!scenario::runs_own_images(scenario)) return;
  client::machines::ImagePatterns& images = options.images = scenario::image_patterns_of(scenario);
  images.launcher = options.programs.skidpad;
  images.oci_runtime = find_oci_runtime();
  std::set<std::string> shown{fs::path(images.launcher).parent_path()};  // a pod may also have containers of skidpad's own
  for (auto& [pattern, substitute] : images.substitutes) {
    if (substitute.kind != client::machines::ImageKind::program) continue;
    substitute.config.environment = environment_of_image_program(substitute.path.empty() ? substitute.folder + "/" : substitute.path);
    if (scenario.loaded.files) shown.insert(scenario.loaded.files->folder);
    if (!substitute.folder.empty()) {
      const fs::path folder = fs::weakly_canonical(substitute.folder);
      // Include the program's libraries.
      shown.insert({substitute.folder, folder.filename() == "bin" && folder.parent_path() != "/usr" ? folder.parent_path() : folder});
    }
    if (substitute.path.empty()) continue;
    for (const fs::path& file : {fs::path(substitute.path), fs::weakly_canonical(substitute.path)}) {
      shown.insert(file.parent_path() == "/tmp" || file.parent_path() == "/" ? file : file.parent_path());
    }
  }
  for (const auto& [pattern, source] : scenario.images) {
    std::error_code missing;
    if (!source.runs_programs() || !source.env.contains(operators::scenario_folder_variable)) continue;
    if (const fs::path folder = fs::canonical(source.env.at(operators::scenario_folder_variable), missing); !missing) shown.insert(folder);
  }
  for (const char* own : {"/", "/tmp", "/run", "/var", "/var/lib"}) shown.erase(own);
  images.shown_paths.assign(shown.begin(), shown.end());
  if (!images.oci_runtime.empty()) shown.insert(images.oci_runtime);
  options.programs.visible_paths.insert(options.programs.visible_paths.end(), shown.begin(), shown.end());
}

}  // namespace skidpad::cli
