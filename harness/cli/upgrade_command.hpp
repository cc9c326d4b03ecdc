/// @file upgrade_command.hpp
/// `skidpad upgrade`: asks a cluster's version operator for another release, and reports the progress.
/// Promise: an impossible upgrade is refused before anything is changed. The upgrade continues if this command ends.
#pragma once

#include <string>

#include "harness/cli/installation.hpp"

namespace skidpad::cli {

struct UpgradeCommand {
  std::string name = "default";
  std::string to;
  std::string proving_time;  ///< such as "10m"; "" = the operator's default
  bool plan_only = false;
};

/// Exit code: 0 when everything runs the release, 1 when the operator refused the upgrade or rolled it back.
int upgrade(const Installation& installation, const UpgradeCommand& command);

}  // namespace skidpad::cli
