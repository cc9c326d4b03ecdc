/// @file night.hpp
/// The results of a night's runs, read from the folder that `skidpad matrix` writes, or from any folder with run directories.
/// Promise: bad input is one UsageError "FILE:LINE: field: what is wrong". A truncated last line, as a killed matrix leaves it, is ignored.
/// So are fields that a later release adds.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/night_results.hpp"
#include "harness/runtime/time.hpp"

namespace skidpad::trend {

/// Its `directory` is a path that can be opened directly.
using Result = history::NightResult;

struct Night {
  std::string name;  ///< "2026-12-20", with the time where a day has several
  std::string directory;
  runtime::WallTime begun;
  std::vector<Result> results;
  std::string matrix;  ///< for a shard from `skidpad matrix --shard`: what all shards of a night have in common
  std::vector<std::string> shards;  ///< the shards that are in `results`, such as "1/2"
  std::vector<std::string> parts;  ///< folders with a night.json that it was read from
  std::vector<std::string> missing;  ///< missing parts and runs, human-readable; filled in by code that knows the matrix
};

/// Returns the nights in order of time. Each folder is a night (it has night.json, or run directories), or holds nights. If the only folder
/// has no night.json, its runs are grouped by the day on which they began. Parts of a night that several machines made are merged.
/// @param notes  what was ignored, one line each
std::vector<Night> read_nights(const std::vector<std::string>& directories, std::vector<std::string>& notes);

}  // namespace skidpad::trend
