/// @file init_command.hpp
/// `skidpad init`: a first scenario for an operator, from its manifests and samples.
/// Promise: it prints a scenario that the loader accepts, or nothing. It starts no cluster, and copies no Secret into the scenario.
#pragma once

#include <filesystem>
#include <string>
#include <vector>

namespace skidpad::operators {

struct InitCommand {
  std::vector<std::string> install, images, samples;
  std::vector<std::string> values{}, set{};  ///< for every chart
  std::string namespace_name{};
};

/// Throws UsageError. @param folder  where the scenario will be saved
std::string draft_scenario(const InitCommand& command, const std::filesystem::path& folder);

int init_scenario(const InitCommand& command);

}  // namespace skidpad::operators
