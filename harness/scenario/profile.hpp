/// @file profile.hpp
/// The table of contents of the conformance profile, scenarios/conformance: its families, and one line about each scenario.
/// It is kept apart from the scenario files because signed verdicts hold the digests of those: editing one invalidates them.
#pragma once

#include <span>
#include <string_view>
#include <vector>

namespace skidpad::scenario {

struct ProfileEntry {
  std::string_view name;
  std::string_view summary;
};

struct Family {
  std::string_view word;   ///< "power-cycle"
  std::string_view title;  ///< "Power cycle"
  std::vector<ProfileEntry> scenarios;
};

std::span<const Family> profile_families();

}  // namespace skidpad::scenario
