/// @file mishap_turn.hpp
/// A turn that tries a sweep of mishaps, and makes those that fail small.
#pragma once

#include "harness/explore/real/turn.hpp"

namespace skidpad::explore {

void try_sweep(const ExploreOptions& options, const Turn& turn, const Sweep& sweep, const Tell& tell);

}  // namespace skidpad::explore
