/// @file recorded_files.hpp
/// The user's files as a run has recorded them: their digests, and copies of the manifests. Runs no program.
#pragma once

#include <filesystem>

#include "harness/scenario/scenario.hpp"

namespace skidpad::scenario {

/// Below a run directory.
inline constexpr char copies_folder[] = "files";

void keep_copies(const Scenario& scenario, const std::filesystem::path& run_directory);

/// The files that now differ from the digests, including files that were added to or removed from a folder of manifests or templates. Any
/// other missing file is not reported, because nothing is known about it.
/// @param folder  the base of the scenario's relative paths
std::vector<std::string> changed_user_files(Scenario scenario, const std::filesystem::path& folder,
                                            const std::map<std::string, std::string>& digests);

/// Points a parsed scenario to the copies in a run directory, and its other paths into `folder`.
/// @param run_files  by their paths below the run directory; they need not exist there yet
/// @return  the fields that need more than the run has kept: files, programs, secrets or servers
std::vector<std::string> use_copies(Scenario& scenario, const std::map<std::string, std::string>& run_files,
                                    const std::filesystem::path& run_directory, const std::filesystem::path& folder);

}  // namespace skidpad::scenario
