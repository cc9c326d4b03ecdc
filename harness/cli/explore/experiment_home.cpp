#include "harness/cli/explore/experiment_home.hpp"

#include <filesystem>

#include "harness/check/describe.hpp"
#include "harness/cli/explore/real_experiments.hpp"
#include "harness/runtime/shell_quoted.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::cli {

ExperimentHome in_simulator(std::optional<scenario::ProfileName> profile) {
  ExperimentHome home;
  home.experiment.profile = profile;
  home.experiment.skidpad_version = version;
  home.arguments = {"--driver=sim"};
  if (profile) home.arguments.push_back("--profile=" + std::string(scenario::to_word(*profile)));
  return home;
}

ExperimentHome on_processes(const Installation& installation, std::optional<scenario::ProfileName> profile, const AssetOptions& options,
                            const std::string& place) {
  Assets assets = find_assets(options);
  driver::process::Programs programs = programs_of(installation);
  apply(assets, programs);
  offer_etcd_releases(options, assets, programs);
  ExperimentHome home;
  home.experiment.driver = scenario::DriverName::process;
  home.experiment.skidpad_version = version;
  home.experiment.eased = needs_easing(assets);
  home.experiment.binaries = binaries_of(programs, assets.release);
  home.experiment.etcd_releases = programs.etcd_releases;
  home.experiment.profile = profile;
  home.arguments = arguments_of(options);
  if (profile) home.arguments.push_back("--profile=" + std::string(scenario::to_word(*profile)));
  home.try_experiments = experiments_on_processes(installation, home.arguments, place);
  home.arguments.insert(home.arguments.begin(), "--driver=process");
  home.tries_each = 3;
  home.deadline_max = std::chrono::minutes(10);
  return home;
}

std::string ExperimentHome::repeat_command(const Installation& installation, const std::string& file, std::uint64_t seed) const {
  std::string command =
      runtime::shell_quoted(installation.command) + " run " + runtime::shell_quoted(file) + " --seed=" + std::to_string(seed);
  for (const std::string& argument : arguments) command += " " + runtime::shell_quoted(argument);
  return command + experiment.template_flags;
}

std::string calls_left(std::size_t calls, std::size_t at_first) {
  return at_first == 0 ? "" : ", " + check::counted(calls, "disturbed call") + " of " + std::to_string(at_first);
}

std::string rate_of(std::size_t failed, std::size_t runs) {
  return runs > 1 ? ", which failed in " + std::to_string(failed) + " of " + check::counted(runs, "run") : "";
}

void make_findings_folder(const std::string& folder) {
  namespace fs = std::filesystem;
  std::error_code error;
  if (fs::exists(folder, error) && !fs::is_empty(folder, error)) {
    throw UsageError("--out: " + folder + " is not empty; expected a folder for these findings alone");
  }
  fs::create_directories(folder, error);
  if (error) throw UsageError("--out: " + folder + ": " + error.message() + "; expected a directory that can be made and written");
}

}  // namespace skidpad::cli
