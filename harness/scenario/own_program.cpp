#include "harness/scenario/own_program.hpp"

#include <unistd.h>

#include <algorithm>
#include <sstream>

#include "harness/check/guarantee_type.hpp"
#include "harness/cluster/own_controller.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/asked_guarantees.hpp"
#include "harness/suites/core/judges.hpp"

namespace skidpad::scenario {
namespace {

constexpr char command_path[] = "controllers.own_controller.command", folder_path[] = "controllers.own_controller.folder";

/// The word of a command that names a file. It is one of the first two, because an interpreter may come first, and it is not a word that a
/// shell would change.
std::string file_word(const std::string& command) {
  std::istringstream words(command);
  std::string word;
  for (int count = 0; count < 2 && words >> word && word.find_first_of("'\"\\$*?~;|&<>()`=") == std::string::npos; ++count) {
    if (word.find('/') != std::string::npos) return word;
  }
  return "";
}

std::optional<Problem> look_for_program(const Settings& settings) {
  std::error_code error;
  if (const std::string folder = settings.text(cluster::folder_key); !std::filesystem::is_directory(folder, error)) {
    return Problem{folder_path, folder + " is not a folder; expected that of your controller"};
  }
  const std::filesystem::path program = own_program_file(settings);
  if (program.empty()) return std::nullopt;
  if (!std::filesystem::is_regular_file(program, error)) {
    return Problem{command_path, program.string() + " does not exist; expected your controller's program"};
  }
  const std::string command = settings.text(cluster::command_key);
  if (command.starts_with(file_word(command)) && ::access(program.c_str(), X_OK) != 0) {
    return Problem{command_path,
                   program.string() + " is not executable; expected a program, or after chmod +x a script that begins with #!"};
  }
  return std::nullopt;
}

/// Redirects the faults that target skidpad's node healer to the user's controller.
void aim_at_own(Scenario& scenario) {
  const auto& targets = language::target_words();
  const auto leader =
      std::find_if(targets.begin(), targets.end(), [](const auto& word) { return word.target.lease == cluster::own_controller().program; });
  ASSERT(leader != targets.end());
  for (Fault& fault : scenario.faults) {
    if (fault.process == cluster::word_for(cluster::Duty::replaces_nodes)) fault.process = cluster::own_controller_word;
    if (fault.target.lease == cluster::program_for(cluster::Duty::replaces_nodes)) fault.target = leader->target;
  }
}

}  // namespace

const Settings* own_controller_of(const Scenario& scenario) {
  const auto found = scenario.controllers.settings.find(cluster::own_controller_word);
  return found == scenario.controllers.settings.end() ? nullptr : &found->second;
}

std::filesystem::path own_program_file(const Settings& own_controller) {
  const std::string word = file_word(own_controller.text(cluster::command_key));
  return word.empty() ? std::filesystem::path()
                      : (std::filesystem::path(own_controller.text(cluster::folder_key)) / word).lexically_normal();
}

std::optional<Problem> find_own_program(Scenario& scenario, const std::filesystem::path& file) {
  const auto named = scenario.controllers.settings.find(cluster::own_controller_word);
  if (named == scenario.controllers.settings.end()) return std::nullopt;
  Settings& settings = named->second;
  if (!settings.has(cluster::folder_key)) {
    settings.set(cluster::folder_key, std::filesystem::absolute(file).lexically_normal().parent_path().string());
  }
  return look_for_program(settings);
}

Settings own_controller_by(const std::string& command, const std::filesystem::path& folder) {
  Settings settings = language::default_settings(cluster::own_controller().keys);
  settings.set(cluster::command_key, command);
  settings.set(cluster::folder_key, folder.string());
  if (const auto problem = look_for_program(settings)) throw UsageError("--own-controller: " + problem->what);
  if (const std::string word = file_word(command); !word.empty()) {
    settings.set(cluster::command_key, std::string(command).replace(command.find(word), word.size(), own_program_file(settings).string()));
  }
  return settings;
}

void put_own_controller(Scenario& scenario, const Settings& own_controller) {
  auto& controllers = scenario.controllers.settings;
  const auto named = controllers.find(cluster::own_controller_word);
  if (named != controllers.end()) {
    for (const char* key : {cluster::command_key, cluster::folder_key}) named->second.set(key, own_controller.text(key));
    return;
  }
  Settings settings = own_controller;
  // A scenario that loses more than half of its workers has raised the fuse, so the user's controller gets that setting too.
  const std::size_t workers = node_count(scenario.topology, Role::worker);
  if (const auto healer = scenario.controllers.node_repair(); healer && resolve(healer->max_unhealthy, workers) > workers / 2) {
    settings.set("max_unhealthy", healer->max_unhealthy);
  }
  controllers.erase(cluster::word_for(cluster::Duty::replaces_nodes));
  controllers.emplace(cluster::own_controller_word, std::move(settings));
  aim_at_own(scenario);
  (void)drop_unjudgeable(scenario);
  // It needs metrics that only skidpad's controllers have.
  std::erase(scenario.expect.guarantees, suites::core::guarantee::one_leader_acts.name);
}

}  // namespace skidpad::scenario
