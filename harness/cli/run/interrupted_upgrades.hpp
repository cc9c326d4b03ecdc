/// @file interrupted_upgrades.hpp
/// `skidpad run upgrade --interrupt-each-step`. An undisturbed upgrade finds the steps. Then each kind of interruption is tried at each
/// step, in a run of its own, and one page shows the outcomes.
/// Promise: the page is built only from the recorded runs below the folder, including those of earlier invocations. An existing run is not
/// repeated, so an interrupted invocation resumes, and other pairs of releases are added.
#pragma once

#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

/// Returns 0 if every upgrade completed, rolled back or recovered from a snapshot, and no guarantee was broken; otherwise 1. Returns 2 if
/// the command was stopped early.
int interrupt_each_step(const Installation& installation, const RunCommand& command);

}  // namespace skidpad::cli
