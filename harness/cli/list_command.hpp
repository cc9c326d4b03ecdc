/// @file list_command.hpp
/// `skidpad list`: scenarios, behaviours, faults, waivers or releases.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/installation.hpp"

namespace skidpad::cli {

struct ListCommand {
  std::string what;    ///< one of list_subjects(); "" = scenarios, or an overview of them on a terminal
  std::string assets;  ///< for releases
  bool json = false;
};

/// What can be listed, including each group of scenarios.
std::vector<std::string> list_subjects(const Installation& installation);

int print_list(const Installation& installation, const ListCommand& command);

}  // namespace skidpad::cli
