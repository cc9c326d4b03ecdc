/// @file bundle_command.hpp
/// `skidpad bundle` packs a run into one file. `skidpad replay` repeats the run from that file, and reports the differences.
/// Promise: replay takes over only the harmless parts of a bundle's command. It uses no path, program or cluster that the bundle names,
/// unless --files allows those of its scenario.
#pragma once

#include <string>

#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

struct ReplayCommand {
  std::string file;                            ///< a bundle, or a run directory
  std::string out;                             ///< "" = replay/<scenario>-<driver>-<seed>, with a number if that exists
  std::optional<scenario::DriverName> driver;  ///< none: the run's driver, or `process` if it used an existing cluster
  AssetOptions assets;
  std::string own_controller;                  ///< command for the run's own controller; a bundle never starts programs
  std::string files;                           ///< the scenario's local folder; allows what the scenario reads and runs
  bool quiet = false;
};

int bundle_run(const Installation& installation, const std::string& directory, std::string out);
/// Returns the exit code of the repeated run; 2 if a simulated run did not repeat byte for byte.
int replay(const Installation& installation, const ReplayCommand& command);

}  // namespace skidpad::cli
