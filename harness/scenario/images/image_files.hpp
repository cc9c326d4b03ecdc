/// @file image_files.hpp
/// Checks the programs and archives of `images` when a scenario is loaded. Writes nothing.
#pragma once

#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {

void add_image_files(Scenario& scenario, std::vector<NamedFile>& files);

/// Looks on PATH for each program that is a bare name and does not lie in the folder. Throws UsageError.
void find_image_programs(Scenario& scenario, const std::filesystem::path& folder);

/// Call this after the paths are resolved. A "program" that turns out to be an archive is treated as an archive. Throws UsageError.
void check_image_files(Scenario& scenario);
/// The same for one program or archive: what is wrong with it, or "".
std::string trouble_with_image_source(const std::string& pattern, ImageSource& source);

}  // namespace skidpad::scenario
