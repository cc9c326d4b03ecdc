#include "harness/scenario/listing.hpp"

#include <algorithm>
#include <ostream>
#include <sstream>
#include <system_error>

#include "harness/cluster/own_controller.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/images/planned_images.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/profile.hpp"
#include "harness/scenario/planning/run_plan.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

void put_profile_first(std::vector<ListedScenario>& scenarios) {
  auto rest = scenarios.begin();
  for (const Family& family : profile_families()) {
    for (const ProfileEntry& entry : family.scenarios) {
      const auto found = std::find_if(rest, scenarios.end(), [&](const ListedScenario& one) { return one.group == profile_group && one.scenario.name == entry.name; });
      if (found == scenarios.end()) continue;
      found->group += ":" + std::string(family.word);
      std::rotate(rest++, found, found + 1);
    }
  }
}

std::string drivers_of(const Scenario& scenario) {
  std::vector<std::string> names;
  for (DriverName driver : scenario.drivers) names.emplace_back(to_word(driver));
  return names.empty() ? "any" : runtime::joined(names, ",");
}

/// The words in lines of at most so many bytes; a longer word has a line of its own.
std::vector<std::string> in_lines(const std::string& words, std::size_t width) {
  std::vector<std::string> lines(1);
  std::istringstream rest(words);
  for (std::string word; rest >> word;) {
    if (!lines.back().empty() && lines.back().size() + 1 + word.size() > width) lines.emplace_back();
    lines.back() += (lines.back().empty() ? "" : " ") + word;
  }
  return lines;
}

/// Rows as columns of equal width, but for the last, which follows in lines of its own where it would be too narrow.
void print_table(const std::vector<std::vector<std::string>>& rows, std::ostream& out, Columns columns) {
  constexpr std::size_t last_width_min = 60;
  std::vector<std::size_t> widths;
  for (const auto& row : rows) {
    widths.resize(std::max(widths.size(), row.size()));
    for (std::size_t i = 0; i < row.size(); ++i) widths[i] = std::max(widths[i], row[i].size());
  }
  for (const auto& row : rows) {
    std::string line;
    for (std::size_t i = 0; i + 1 < row.size(); ++i) line += row[i] + std::string(widths[i] - row[i].size() + 2, ' ');
    std::string margin(line.size(), ' ');
    if (columns != 0 && columns < margin.size() + last_width_min) {
      out << line.substr(0, line.find_last_not_of(' ') + 1) << "\n";
      line = margin = "    ";
    }
    const std::vector<std::string> parts = columns == 0 ? std::vector{row.back()} : in_lines(row.back(), std::max(columns, last_width_min) - margin.size());
    for (const std::string& part : parts) {
      out << line << runtime::printable(part) << "\n";
      line = margin;
    }
  }
}

/// Throws what `run` would on one of the drivers that there are, each with its own timers.
void plan_everywhere(const Scenario& scenario, const std::string& file) {
  for (const DriverName driver : {DriverName::process, DriverName::sim}) {
    const bool meant = scenario.drivers.empty() || std::find(scenario.drivers.begin(), scenario.drivers.end(), driver) != scenario.drivers.end();
    RunOptions options;
    options.scenario_file = file;
    const bool needs_programs = (scenario.controllers.runs(cluster::own_controller_word) || runs_own_images(scenario)) && driver == DriverName::sim;
    if (meant && !needs_programs) plan_run(scenario, driver, std::move(options));
  }
}

}  // namespace

LoadedScenarios load_for_listing(std::span<const std::string> files, std::ostream& error) {
  LoadedScenarios loaded;
  for (const std::string& file : files) {
    try {
      loaded.scenarios.push_back({load_scenario(file), std::filesystem::path(file).parent_path().filename()});
    } catch (const UsageError& refused) {
      error << runtime::printable(refused.what()) << "\n";
      loaded.exit_code = exit_usage;
    }
  }
  put_profile_first(loaded.scenarios);
  return loaded;
}

Scenario validate_scenario(const std::string& file) {
  const std::string found = follow_move(file);
  Scenario scenario = load_scenario(found);
  plan_everywhere(scenario, found);
  return scenario;
}

void list_overview(const std::filesystem::path& folder, std::ostream& out, Columns columns) {
  out << "The conformance profile\n";
  for (const Family& family : profile_families()) {
    std::vector<std::vector<std::string>> rows;
    for (const ProfileEntry& entry : family.scenarios) rows.push_back({"  " + std::string(entry.name), std::string(entry.summary)});
    out << "\n" << family.title << "\n";
    print_table(rows, out, columns);
  }
  std::vector<std::vector<std::string>> groups;
  for (const std::string& group : group_names(folder)) groups.push_back({"  " + group, std::to_string(find_group(group, folder).size()) + " scenarios"});
  out << "\nGroups, for `skidpad list GROUP` and `skidpad run GROUP`\n";
  print_table(groups, out, 0);
}

int list_scenarios(std::span<const std::string> files, std::ostream& out, std::ostream& error, Columns columns) {
  const LoadedScenarios loaded = load_for_listing(files, error);
  std::vector<std::vector<std::string>> rows{{"NAME", "DRIVERS", "BEHAVIOURS", "GROUP", "HYPOTHESIS"}};
  for (const auto& [scenario, group] : loaded.scenarios)
    rows.push_back({scenario.name, drivers_of(scenario), scenario.behaviours.empty() ? "-" : runtime::joined(scenario.behaviours, ","), group, scenario.hypothesis});
  print_table(rows, out, columns);
  return loaded.exit_code;
}

namespace {

int print_behaviours(std::span<const std::string> files, const LastRuns* last_runs, std::ostream& out, std::ostream& error, Columns columns) {
  const LoadedScenarios loaded = load_for_listing(files, error);
  std::vector<std::vector<std::string>> rows{{"ROW", "BEHAVIOUR", "SHOWN BY"}};
  for (const Behaviour& behaviour : behaviours()) {
    std::vector<std::string> shown_by;
    for (const auto& [scenario, group] : loaded.scenarios) {
      if (std::find(scenario.behaviours.begin(), scenario.behaviours.end(), behaviour.id) == scenario.behaviours.end()) continue;
      shown_by.push_back(scenario.name);
      if (last_runs == nullptr) continue;
      const auto last = last_runs->find(scenario.name);
      shown_by.back() += last == last_runs->end() ? " (not run)" : " (" + last->second + ")";
    }
    if (!behaviour.other_evidence.empty()) shown_by.emplace_back(behaviour.other_evidence);
    rows.push_back({std::string(behaviour.id), std::string(behaviour.title), shown_by.empty() ? "-" : runtime::joined(shown_by, ", ")});
  }
  print_table(rows, out, columns);
  return loaded.exit_code;
}

}  // namespace

int list_behaviours(std::span<const std::string> files, std::ostream& out, std::ostream& error, Columns columns) { return print_behaviours(files, nullptr, out, error, columns); }

int list_behaviours_and_runs(std::span<const std::string> files, const LastRuns& last_runs, std::ostream& out, std::ostream& error, Columns columns) {
  return print_behaviours(files, &last_runs, out, error, columns);
}

}  // namespace skidpad::scenario
