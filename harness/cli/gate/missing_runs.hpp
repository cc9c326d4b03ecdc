/// @file missing_runs.hpp
/// The runs that the gate still needs: prints them as commands to copy, or executes them.
#pragma once

#include <string>
#include <vector>

#include "harness/cli/gate/gated.hpp"
#include "harness/gate/expected_runs.hpp"

namespace skidpad::cli {

struct MissingRun {
  gate::Cell cell;
  std::string directory;               ///< the run's future directory; nothing is there yet
  std::vector<std::string> arguments;  ///< the program first
  bool shares_host = false;
};

std::vector<MissingRun> missing_runs(const Installation& installation, const GateCommand& command, const Gated& gated,
                                     const gate::ExpectedRuns& expected, const std::vector<gate::Cell>& cells);
/// The run as a shell command.
std::string to_command(const MissingRun& run);

/// Executes `jobs` simulated runs at a time (0: one for each processor), and as many runs that share the host (0: as many as it can
/// handle). Other runs go one after the other. Returns false if a stop signal interrupted them.
/// @param ends_at_bad_input  a run that is refused makes this throw its UsageError
bool make_runs(const Installation& installation, const std::vector<MissingRun>& runs, std::size_t jobs, bool ends_at_bad_input);

}  // namespace skidpad::cli
