/// @file interrupted_upgrades.hpp
/// `skidpad run upgrade --interrupt-each-step`: an upgrade that nothing disturbs shows which steps there are, then each kind of
/// interruption is tried at each step, in a run of its own, and one page shows what became of them. Promise: the page is made from the
/// recorded runs below the folder alone, those of earlier calls among them. A run that is there already is not repeated, so a call that was
/// interrupted goes on where it was, and other pairs of releases are added.
#pragma once

#include "harness/cli/run_command.hpp"

namespace skidpad::cli {

/// 0 if every upgrade went on, back, or found its way over a snapshot, and no guarantee was broken; else 1. 2 if it was stopped before its
/// end.
int interrupt_each_step(const Installation& installation, const RunCommand& command);

}  // namespace skidpad::cli
