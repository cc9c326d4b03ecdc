/// @file github_step.hpp
/// What a command tells GitHub Actions, if it runs there. The variables: docs.github.com/actions/reference/variables.
#pragma once

#include <cstdlib>
#include <fstream>
#include <iostream>
#include <string_view>

namespace skidpad::cli {

inline bool is_github_step() {
  const char* const is_there = std::getenv("GITHUB_ACTIONS");
  return is_there != nullptr && std::string_view(is_there) == "true";
}

/// @param summary  Markdown for the page of the step
inline void tell_github(std::string_view annotations, std::string_view summary = "") {
  std::cout << annotations << std::flush;
  const char* const file = std::getenv("GITHUB_STEP_SUMMARY");
  if (file != nullptr && *file != '\0' && !summary.empty()) std::ofstream(file, std::ios::app) << summary;
}

}  // namespace skidpad::cli
