/// @file merge.hpp
/// Merges the parts of a night, which are its shards, wherever they ran.
/// Promise: the order of the parts does not matter, and merging the same parts again changes nothing. A run that is in two parts counts
/// once, and so does a cell that two parts ran. No failed run is lost: if two parts disagree, both runs become attempts of the cell. The
/// merged header lists the cells of the whole night and the parts that were merged, so that missing ones show (gaps.hpp).
#pragma once

#include "harness/night/night_folder.hpp"

namespace skidpad::night {

/// A result, and the folder of the part that has its run.
struct MergedRun {
  RunResult result;
  std::string part;
};

struct MergedNight {
  NightHeader header;
  std::vector<MergedRun> runs;   ///< sorted by cell and attempt; directories as they are to be in the merged folder
  std::vector<std::string> sources;  ///< by run: the directory that it has in its part; "" without one
};

/// Throws UsageError if they are not parts of one night.
MergedNight merge(const std::vector<Night>& parts);

}  // namespace skidpad::night
