/// @file bundle_command.hpp
/// `skidpad bundle` packs a run into one file; `skidpad replay` repeats it from there, and says what came out otherwise.
/// Promise: of a bundle's command only what cannot touch others is taken over: no path, no program and no cluster that it names is used,
/// unless --files allows those of its scenario.
#pragma once

#include <string>

#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

struct ReplayCommand {
  std::string file;                            ///< a bundle, or a run directory
  std::string out;                             ///< "" = replay/<scenario>-<driver>-<seed>, with a number if that exists
  std::optional<scenario::DriverName> driver;  ///< none: that of the run, or `process` for a cluster that was there
  AssetOptions assets;
  std::string own_controller;                  ///< command for the run's own controller: no bundle starts programs
  std::string files;                           ///< the scenario's folder here; it allows what the scenario reads and runs
  bool quiet = false;
};

int bundle_run(const Installation& installation, const std::string& directory, std::string out);
/// Exit code of the repeated run; 2 if a simulated one came out otherwise, byte for byte.
int replay(const Installation& installation, const ReplayCommand& command);

}  // namespace skidpad::cli
