#include "harness/scenario/listing.hpp"

#include <algorithm>
#include <ostream>
#include <sstream>
#include <system_error>

#include "harness/cluster/own_controller.hpp"
#include "harness/runtime/joined.hpp"
#include "harness/runtime/printable.hpp"
#include "harness/scenario/behaviours.hpp"
#include "harness/scenario/loader.hpp"
#include "harness/scenario/run_plan.hpp"
#include "harness/scenario/words.hpp"

namespace skidpad::scenario {
namespace {

struct Loaded {
  std::vector<Scenario> scenarios;
  int exit_code = exit_pass;
};

Loaded load_all(std::span<const std::string> files, std::ostream& error) {
  Loaded loaded;
  for (const std::string& file : files) {
    try {
      loaded.scenarios.push_back(load_scenario(file));
    } catch (const UsageError& refused) {
      error << runtime::printable(refused.what()) << "\n";
      loaded.exit_code = exit_usage;
    }
  }
  return loaded;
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
    const bool needs_programs = scenario.controllers.runs(cluster::own_controller_word) && driver == DriverName::sim;
    if (meant && !needs_programs) plan_run(scenario, driver, std::move(options));
  }
}

}  // namespace

int validate_files(std::span<const std::string> files, std::ostream& out, std::ostream& error) {
  if (files.empty()) {
    error << "validate: no file is given; expected one or more scenario files\n";
    return exit_usage;
  }
  int exit_code = exit_pass;
  for (const std::string& file : files) {
    try {
      const Scenario scenario = load_scenario(file);
      plan_everywhere(scenario, file);
      out << runtime::printable(file) << ": ok, " << scenario.name << "\n";
    } catch (const UsageError& refused) {
      error << runtime::printable(refused.what()) << "\n";
      exit_code = exit_usage;
    }
  }
  return exit_code;
}

int list_scenarios(std::span<const std::string> files, std::ostream& out, std::ostream& error, Columns columns) {
  const Loaded loaded = load_all(files, error);
  std::vector<std::vector<std::string>> rows{{"NAME", "DRIVERS", "BEHAVIOURS", "HYPOTHESIS"}};
  for (const Scenario& scenario : loaded.scenarios)
    rows.push_back({scenario.name, drivers_of(scenario), scenario.behaviours.empty() ? "-" : runtime::joined(scenario.behaviours, ","), scenario.hypothesis});
  print_table(rows, out, columns);
  return loaded.exit_code;
}

namespace {

int print_behaviours(std::span<const std::string> files, const LastRuns* last_runs, std::ostream& out, std::ostream& error, Columns columns) {
  const Loaded loaded = load_all(files, error);
  std::vector<std::vector<std::string>> rows{{"ROW", "BEHAVIOUR", "SHOWN BY"}};
  for (const Behaviour& behaviour : behaviours()) {
    std::vector<std::string> shown_by;
    for (const Scenario& scenario : loaded.scenarios) {
      if (std::find(scenario.behaviours.begin(), scenario.behaviours.end(), behaviour.id) == scenario.behaviours.end()) continue;
      shown_by.push_back(scenario.name);
      if (last_runs == nullptr) continue;
      const auto last = last_runs->find(scenario.name);
      shown_by.back() += last == last_runs->end() ? " (not run)" : " (" + last->second + ")";
    }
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

/// Beside the scenarios, and none itself.
constexpr std::string_view folder_of_matrices = "nights";

std::vector<std::string> find_scenarios(const std::filesystem::path& folder) {
  std::vector<std::string> files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator at(folder, error), end; !error && at != end; at.increment(error))
    if (at->path().filename() == folder_of_matrices) at.disable_recursion_pending();
    else if (at->path().extension() == ".yaml" && at->is_regular_file(error)) files.push_back(at->path().string());
  std::sort(files.begin(), files.end());
  return files;
}

std::string find_scenario(const std::string& argument, const std::filesystem::path& folder) {
  const bool is_file = argument.find('/') != std::string::npos || argument.ends_with(".yaml");
  if (std::error_code error; is_file && std::filesystem::exists(argument, error)) return argument;
  const std::vector<std::string> files = find_scenarios(folder);
  std::vector<std::string> names;
  for (const std::string& file : files) names.push_back(std::filesystem::path(file).stem().string());
  if (is_file) {
    const std::string name = std::filesystem::path(argument).stem().string();
    if (std::find(names.begin(), names.end(), name) != names.end()) throw UsageError("scenario: there is no file " + argument + "; for the bundled scenario, expected " + name);
    return argument;
  }
  for (std::size_t i = 0; i < files.size(); ++i)
    if (names[i] == argument) return files[i];
  const std::vector<std::string_view> known(names.begin(), names.end());
  const auto near = nearest(argument, known);
  const std::string file = argument + ".yaml";
  if (std::filesystem::exists(file)) throw UsageError("scenario: " + in_quotes(argument) + " is no name that `skidpad list` shows; for the file in this folder, expected " + file);
  throw UsageError("scenario: " + in_quotes(argument) + " is unknown" +
                   (near.empty() ? std::string() : ", did you mean " + in_quotes(near) + "?") + "; expected a name that `skidpad list` shows, or a file");
}

}  // namespace skidpad::scenario
