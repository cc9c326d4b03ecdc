/// @file mishap_round.hpp
/// A round that tries a sweep of mishaps, and shrinks the experiments that fail.
#pragma once

#include "harness/explore/real/round.hpp"

namespace skidpad::explore {

void try_sweep(const ExploreOptions& options, const Round& round, const Sweep& sweep, const Tell& tell);

}  // namespace skidpad::explore
