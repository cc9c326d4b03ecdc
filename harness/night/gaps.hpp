/// @file gaps.hpp
/// The parts that a night lacks, according to its header. A night with a gap never passes.
#pragma once

#include <string>
#include <vector>

#include "harness/night/night_folder.hpp"

namespace skidpad::night {

/// Whether the night holds every cell of its matrix, and its header names no shard or parts.
bool is_undivided(const NightHeader& header);

/// "part 2/2 is missing", "part 1/2 has not ended". A single shard is not reported as lacking the others.
/// @param not_run  the night's cells that have no result, except those skipped because another seed decided the verdict
std::vector<std::string> gaps_of(const NightHeader& header, const std::vector<Cell>& not_run);

}  // namespace skidpad::night
