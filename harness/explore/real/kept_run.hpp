/// @file kept_run.hpp
/// The folder of an experiment that is kept.
#pragma once

#include <string>

namespace skidpad::explore {

/// Moves a run directory to a path that is empty or does not exist. Updates the path in its files, which say how to repeat the run.
/// @param from, to  on one file system
void move_kept_run(const std::string& from, const std::string& to);

}  // namespace skidpad::explore
