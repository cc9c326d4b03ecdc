/// @file differences.hpp
/// How two nights differ apart from their verdicts, which may explain a changed verdict: scenarios, releases, skidpad itself.
/// Promise: anything that is missing from either night's header is reported as unknown, never as unchanged.
#pragma once

#include <string>
#include <vector>

#include "harness/night/night_folder.hpp"

namespace skidpad::night {

/// One line per difference.
std::vector<std::string> differences_between(const NightHeader& before, const NightHeader& now);

/// The differences that affect one cell, in few words.
std::vector<std::string> differences_for(const NightHeader& before, const Cell& then, const NightHeader& now, const Cell& cell);

/// Programs of which a merged night's parts had different builds, one line each.
std::vector<std::string> differences_within(const NightHeader& header);

}  // namespace skidpad::night
