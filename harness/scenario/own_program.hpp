/// @file own_program.hpp
/// The program of `controllers.own_controller`, as a scenario's file or a command line names it, among the files of this machine.
#pragma once

#include <filesystem>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Null if it has no own controller.
const Settings* own_controller_of(const Scenario& scenario);

/// Writes out the folder in which it is started, so that a copy of the scenario elsewhere means the same program.
/// What is wrong with the command, if that shows before it is run.
std::optional<Problem> find_own_program(Scenario& scenario, const std::filesystem::path& file);

/// The settings of a controller that is started so in this folder, with the path of its program from the root. Throws UsageError.
Settings own_controller_by(const std::string& command, const std::filesystem::path& folder);
/// Another command for the scenario's own controller. Where it had none, that takes the node healer's place, also as a target of faults,
/// and what only ours can be judged by is left out.
void put_own_controller(Scenario& scenario, const Settings& own_controller);

/// The file that the user wrote: the program, or the script behind an interpreter. Empty if the command names none.
std::filesystem::path own_program_file(const Settings& own_controller);

}  // namespace skidpad::scenario
