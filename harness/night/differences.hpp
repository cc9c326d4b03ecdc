/// @file differences.hpp
/// What two nights differ in beside their verdicts, and so what a changed verdict may be due to: scenarios, releases, skidpad itself.
/// Promise: what the header of either night does not tell is said to be unknown, never to be the same.
#pragma once

#include <string>
#include <vector>

#include "harness/night/night_folder.hpp"

namespace skidpad::night {

/// One line each.
std::vector<std::string> differences_between(const NightHeader& before, const NightHeader& now);

/// Those that bear on one cell, in few words.
std::vector<std::string> differences_for(const NightHeader& before, const Cell& then, const NightHeader& now, const Cell& cell);

/// Programs of which a merged night's parts had different builds, one line each.
std::vector<std::string> differences_within(const NightHeader& header);

}  // namespace skidpad::night
