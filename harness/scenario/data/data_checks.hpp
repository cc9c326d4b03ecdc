/// @file data_checks.hpp
/// The checks of the key `data` that need no cluster.
#pragma once

#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {

std::optional<Problem> find_problem_with_data(const Scenario& scenario);

void add_data_files(Scenario& scenario, std::vector<NamedFile>& files);
/// Throws UsageError.
void check_data_files(const Scenario& scenario);

}  // namespace skidpad::scenario
