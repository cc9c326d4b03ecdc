#include "harness/cli/list_command.hpp"

#include <unistd.h>

#include <algorithm>
#include <iostream>

#include "harness/cli/fault_list.hpp"
#include "harness/cli/last_runs.hpp"
#include "harness/cli/list_json.hpp"
#include "harness/cli/releases.hpp"
#include "harness/cli/terminal.hpp"
#include "harness/cli/waiver_list.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/finder.hpp"
#include "harness/scenario/listing.hpp"

namespace skidpad::cli {

std::vector<std::string> list_subjects(const Installation& installation) {
  std::vector<std::string> subjects = {"scenarios", "behaviours", "faults", "waivers", "releases"};
  for (std::string& group : scenario::group_names(installation.scenario_folder)) subjects.push_back(std::move(group));
  return subjects;
}

int print_list(const Installation& installation, const ListCommand& command) {
  if (command.what == "releases") return list_releases(command.assets, command.json);
  if (command.what == "faults") return command.json ? print_json(faults_as_json()) : list_faults(std::cout);
  if (command.what == "waivers" && command.json) return print_json(waivers_as_json());
  if (command.what == "waivers") return std::cout << waiver_table() << std::flush ? 0 : 1;
  const std::string& folder = installation.scenario_folder;
  const std::vector<std::string> group = command.what.empty() ? std::vector<std::string>() : scenario::find_group(command.what, folder);
  if (const std::vector<std::string> subjects = list_subjects(installation);
      !command.what.empty() && group.empty() && std::ranges::count(subjects, command.what) == 0) {
    throw UsageError("list: " + language::in_quotes(command.what) + " is unknown; expected one of " + runtime::joined(subjects, ", "));
  }
  const std::vector<std::string> files = group.empty() ? scenario::find_scenarios(folder) : group;
  if (command.json) {
    const scenario::LoadedScenarios loaded = scenario::load_for_listing(files, std::cerr);
    const int code =
        print_json(command.what == "behaviours" ? behaviours_as_json(loaded, find_last_runs("run")) : scenarios_as_json(loaded));
    return std::max(code, loaded.exit_code);
  }
  const scenario::Columns columns = ::isatty(STDOUT_FILENO) != 0 ? columns_of_terminal(STDOUT_FILENO) : 0;
  if (command.what == "behaviours") return scenario::list_behaviours_and_runs(files, find_last_runs("run"), std::cout, std::cerr, columns);
  if (command.what.empty() && ::isatty(STDOUT_FILENO) != 0) {
    scenario::list_overview(folder, std::cout, columns);
    return 0;
  }
  return scenario::list_scenarios(files, std::cout, std::cerr, columns);
}

}  // namespace skidpad::cli
