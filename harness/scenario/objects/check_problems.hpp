/// @file check_problems.hpp
/// Finds the problems in a scenario's object checks that show without a cluster.
#pragma once

#include "harness/scenario/install/user_files.hpp"

namespace skidpad::scenario {

/// Reads no file. @param path  of the check in the scenario
std::optional<Problem> find_problem(const ObjectCheck& check, const std::string& path);
/// In `steady_state.objects` and `expect.objects`.
std::optional<Problem> find_problem_with_objects(const Scenario& scenario,
                                                 const std::function<bool(const TimeSpan&, const TimeSpan&)>& is_longer);

void add_assert_files(Scenario& scenario, std::vector<NamedFile>& files);
/// Throws UsageError. Also takes the digests of the files that the assert files refer to.
void check_assert_files(Scenario& scenario, UserFiles& files);

inline std::string object_check_path(std::string_view key, std::size_t index) {
  return std::string(key) + ".objects[" + std::to_string(index) + "]";
}

}  // namespace skidpad::scenario
