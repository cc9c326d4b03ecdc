/// @file night.hpp
/// What the runs of a night came to, read from the folder that `skidpad matrix` writes, or from any folder with run directories.
/// Promise: bad input is one UsageError "FILE:LINE: field: what is wrong". A last line that was cut off, as a killed matrix leaves it, is
/// passed over. Fields that a later release adds are, too.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/night_results.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::trend {

/// With its directory as it can be opened.
using Result = history::NightResult;

struct Night {
  std::string name;          ///< "2026-12-20", with the time where a day has several
  std::string directory;
  runtime::WallTime begun;
  std::vector<Result> results;
  std::string matrix;                 ///< of a part, as `skidpad matrix --shard` makes it: what all parts of a night have in common
  std::vector<std::string> shards;    ///< those that are in `results`, such as "1/2"
  std::vector<std::string> parts;     ///< folders with a night.json that it was read from
  std::vector<std::string> missing;   ///< parts and runs that it lacks, for people; filled in by who knows matrices
};

/// Nights in order of time. Each folder is a night (it has night.json, or run directories), or holds nights. Runs of a folder without
/// night.json that is given alone are told apart by the day on which they began. Parts that several machines made of a night are one.
/// @param notes  what was passed over, one line each
std::vector<Night> read_nights(const std::vector<std::string>& directories, std::vector<std::string>& notes);

}  // namespace skidpad::trend
