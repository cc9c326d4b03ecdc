/// @file loader.hpp
/// From a scenario file to a Scenario. Other spellings that can mean one thing alone are understood (spelling.hpp); all else is strict.
/// Promise: any file gives either a sensible Scenario or exactly one UsageError whose text is one line,
/// "FILE:LINE:COLUMN: field.path: what is wrong; expected ...". Nothing but the file is touched.
#pragma once

#include <filesystem>
#include <string>
#include <string_view>

#include "harness/runtime/usage_error.hpp"
#include "harness/scenario/document.hpp"
#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// A refused scenario, for callers that want more than the line.
class ScenarioError : public UsageError {
 public:
  ScenarioError(std::string_view file, Refusal refusal);
  const Refusal& refusal() const { return refusal_; }

 private:
  Refusal refusal_;
};

/// Reads a regular file of at most DocumentLimits::bytes_max, and looks for the program of an own controller. Throws ScenarioError.
Scenario load_scenario(const std::filesystem::path& file);

/// The same for text; `file` names it in errors, and gives the default for `name`.
/// @param document  set to the tree with each key and value spelled as the language has it, which is what scenarios/schema.json accepts.
Scenario parse_scenario(std::string_view text, std::string_view file, Value* document = nullptr);

/// As parse_scenario(), but reads the Chaos Mesh files that the text names, from the folder of `file`.
Scenario parse_scenario_with_faults(std::string_view text, const std::filesystem::path& file);

/// The file's text, with the errors of load_scenario (missing, directory, too large, unreadable).
/// @param kind  of file that is expected, for these errors
std::string read_scenario_file(const std::filesystem::path& file, std::string_view kind = "scenario");

/// The first comment of a file as one line; empty when something else than blank lines and `---` comes before it.
/// Lines that address an editor (`# yaml-language-server: ...`) are not part of it.
std::string first_comment(std::string_view text);

}  // namespace skidpad::scenario
