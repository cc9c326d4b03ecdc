/// @file init_command.hpp
/// `skidpad init`: a first scenario for an operator, from its manifests and samples.
/// Promise: it prints a scenario that the loader accepts, or nothing. It starts no cluster, and copies no Secret into the scenario.
#pragma once

#include <filesystem>
#include <map>
#include <string>
#include <vector>

namespace skidpad::operators {

struct InitCommand {
  std::vector<std::string> install, images, samples;
  std::vector<std::string> values{}, set{};  ///< for every chart
  std::string namespace_name{};
  std::string out{};  ///< a folder that gets one scenario per sample
};

struct Drafts {
  std::map<std::string, std::string> scenarios;  ///< by file name; without `out` there is one
  std::string doubt;                             ///< why the scenarios may not work
  std::string advice;
};
/// Throws UsageError. @param folder  where the scenarios will be saved
Drafts draft_scenarios(const InitCommand& command, const std::filesystem::path& folder);

/// @return  2 if Drafts::doubt is set
int init_scenario(const InitCommand& command);

}  // namespace skidpad::operators
