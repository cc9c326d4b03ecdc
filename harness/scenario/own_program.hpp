/// @file own_program.hpp
/// Finds the program of `controllers.own_controller` on this machine, as a scenario file or a command line names it.
#pragma once

#include <filesystem>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Null if it has no own controller.
const Settings* own_controller_of(const Scenario& scenario);

/// Writes the program's working directory into the scenario, so that a copy of the scenario elsewhere means the same program. Returns what
/// is wrong with the command, if that can be seen before it runs.
std::optional<Problem> find_own_program(Scenario& scenario, const std::filesystem::path& file);

/// The settings of a controller that is started by this command in this folder, with the absolute path of its program. Throws UsageError.
Settings own_controller_by(const std::string& command, const std::filesystem::path& folder);
/// Sets the command of the scenario's own controller. If the scenario had none, the new controller replaces the node healer, also as a
/// target of faults, and checks that work only for skidpad's healer are dropped.
void put_own_controller(Scenario& scenario, const Settings& own_controller);

/// The file that the user wrote: the program, or the script behind an interpreter. Empty if the command names none.
std::filesystem::path own_program_file(const Settings& own_controller);

}  // namespace skidpad::scenario
