#include "harness/operators/exploring/trial_files.hpp"

#include "harness/history/run_directory.hpp"
#include "harness/scenario/install/user_files.hpp"
#include "harness/scenario/writer.hpp"

namespace skidpad::operators {

std::string write_scenario_into(const std::string& folder, scenario::Scenario scenario) {
  for (auto& [pattern, source] : scenario.images) {
    if (source.runs_programs() && scenario.loaded.files) source.env.emplace(scenario_folder_variable, scenario.loaded.files->folder);
  }
  const std::string file = folder + "/" + scenario.name + ".yaml";
  std::filesystem::create_directories(folder);
  history::write_whole_file(file, scenario::write_brief_scenario(scenario));
  return file;
}

void write_baseline_file(const std::string& file, const Baseline& baseline) { history::write_whole_file(file, encode(baseline)); }

Baseline read_baseline_file(const std::string& file) { return decode_baseline(history::read_file(file), file); }

}  // namespace skidpad::operators
