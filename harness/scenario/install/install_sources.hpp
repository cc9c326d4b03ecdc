/// @file install_sources.hpp
/// Reads the objects of the `install` entries when a scenario is loaded.
#pragma once

#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {

void add_install_files(Scenario& scenario, std::vector<NamedFile>& files);

/// Fills `files.install`, and the digests and copies that belong to it. Each object has a name. Throws UsageError.
void read_install_sources(const Scenario& scenario, UserFiles& files);

/// Whether there is a Secret with data in it, or a value under a name such as PASSWORD.
bool may_hold_secret(const Json& value);

}  // namespace skidpad::scenario
