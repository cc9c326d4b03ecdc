/// @file listing.hpp
/// What `skidpad list` and `skidpad validate` do, as functions of files to text and an exit code.
#pragma once

#include <filesystem>
#include <iosfwd>
#include <map>
#include <span>
#include <string>
#include <vector>

#include "harness/scenario/finder.hpp"

namespace skidpad::scenario {

/// Exit codes of the command line that are decided here.
inline constexpr int exit_pass = 0;
inline constexpr int exit_usage = 64;

/// Throws the UsageError that a run of the file would, on any driver that makes its cluster.
Scenario validate_scenario(const std::string& file);

struct ListedScenario {
  Scenario scenario;
  std::string group;  ///< its folder, and in the profile its family
};

struct LoadedScenarios {
  std::vector<ListedScenario> scenarios;  ///< the profile first, by family
  int exit_code = exit_pass;
};

/// A bad file is one line on `error`; the rest is loaded.
LoadedScenarios load_for_listing(std::span<const std::string> files, std::ostream& error);

/// What is listed goes on in further lines where it would be wider than this; 0: one line for each row.
using Columns = std::size_t;

/// For people: the profile by family, with one line for each scenario, and then the other groups below `folder`.
void list_overview(const std::filesystem::path& folder, std::ostream& out, Columns columns);

/// Each scenario's name, drivers, behaviours, group and hypothesis, the profile first and by family. A bad file is one line on `error`; the rest is listed.
int list_scenarios(std::span<const std::string> files, std::ostream& out, std::ostream& error, Columns columns = 0);

/// Every row of the conformance profile with the scenarios that show it.
int list_behaviours(std::span<const std::string> files, std::ostream& out, std::ostream& error, Columns columns = 0);
/// Scenario -> what its last run said, such as "pass on sim".
using LastRuns = std::map<std::string, std::string>;
/// The same, with what the last run of each scenario said, or that there was none.
int list_behaviours_and_runs(std::span<const std::string> files, const LastRuns& last_runs, std::ostream& out, std::ostream& error, Columns columns = 0);

}  // namespace skidpad::scenario
