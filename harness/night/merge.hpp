/// @file merge.hpp
/// Several parts of a night as one: its shards, wherever they ran.
/// Promise: the order of the parts does not matter, and merging the same again changes nothing. A run that two parts know is one run; a
/// cell that two parts ran is one cell. No run that failed is lost: where two parts disagree, both runs are attempts of the cell. The
/// merged header wants the cells of the whole night and names the parts that it was made of, so that what is missing shows (gaps.hpp).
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
