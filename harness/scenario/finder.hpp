/// @file finder.hpp
/// Resolves a word to scenario files. The word is a path, the name of a bundled scenario, or the name of a group of them.
/// `folder` holds the bundled scenarios, in conformance/, controllers/NAME/ and regression/.
#pragma once

#include <filesystem>
#include <span>
#include <string>
#include <vector>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

inline constexpr char profile_group[] = "conformance", controllers_group[] = "controllers", all_group[] = "all";

/// The scenario files below a folder, sorted by path. Empty where there is no such folder.
std::vector<std::string> find_scenarios(const std::filesystem::path& folder);

/// `all`, the folders of bundled scenarios, and the controllers that have one.
std::vector<std::string> group_names(const std::filesystem::path& folder);
/// Empty if the word is no group. A controller may also be spelled with hyphens, or as controllers/NAME.
std::vector<std::string> find_group(const std::string& word, const std::filesystem::path& folder);
/// The profile and the controllers' tests, sorted by name. Unlike regression scenarios, they pass with every release.
std::vector<std::string> find_passing_scenarios(const std::filesystem::path& folder);

/// Whether a word can only be a path: no name has a slash or a dot.
bool is_path(const std::string& word);
/// The path itself, unless it leads to a scenario that has moved from conformance/ to a controller's folder.
std::string follow_move(const std::string& path);

/// The file that an argument refers to. A bundled scenario takes precedence over a file of the same name in `from`. Throws UsageError, with
/// the closest name.
/// @param from  the folder to search for a file whose name looks like a scenario's name
std::string find_scenario(const std::string& argument, const std::filesystem::path& folder, const std::filesystem::path& from = {});

struct FoundScenario {
  std::string argument;  ///< a bundled scenario's name, or else the same as `file`
  std::string file;
  Scenario scenario;
};

/// Loads the scenarios that a command's arguments refer to. A group adds only the scenarios that are not included otherwise. Throws
/// UsageError.
std::vector<FoundScenario> load_scenarios(std::span<const std::string> arguments, const std::filesystem::path& folder);
/// For commands that store their results by name. Throws UsageError if two files have the same scenario name.
void require_distinct_names(std::span<const FoundScenario> scenarios);

}  // namespace skidpad::scenario
