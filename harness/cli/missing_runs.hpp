/// @file missing_runs.hpp
/// The runs that the gate still wants: as commands to copy, and made.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/gate_command.hpp"
#include "harness/gate/expected_runs.hpp"

namespace skidpad::cli {

struct MissingRun {
  gate::Cell cell;
  std::string directory;               ///< where it will be; nothing is there
  std::vector<std::string> arguments;  ///< the program first
};

std::vector<MissingRun> missing_runs(const Installation& installation, const GateCommand& command, const gate::Policy& policy, const gate::ExpectedRuns& expected, const std::vector<gate::Cell>& cells);
/// As a shell takes it.
std::string to_command(const MissingRun& run);

/// `jobs` simulated runs at a time (0: one for each processor), others one after the other. Returns false if a stop signal came between.
bool make_runs(const Installation& installation, const std::vector<MissingRun>& runs, std::size_t jobs);

}  // namespace skidpad::cli
