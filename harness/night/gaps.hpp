/// @file gaps.hpp
/// The parts that a night lacks, as its header tells. A night with a gap never passes.
#pragma once

#include <string>
#include <vector>

#include "harness/night/night_folder.hpp"

namespace skidpad::night {

/// Whether it holds every cell of its matrix without saying of which parts it was made.
bool is_undivided(const NightHeader& header);

/// "part 2/2 is missing", "part 1/2 has not ended". A shard by itself lacks no other.
/// @param not_run  its cells that have no result, and were not spared
std::vector<std::string> gaps_of(const NightHeader& header, const std::vector<Cell>& not_run);

}  // namespace skidpad::night
