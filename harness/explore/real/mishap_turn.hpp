/// @file mishap_turn.hpp
/// A round that tries a sweep of mishaps, and shrinks the trials that fail.
#pragma once

#include "harness/explore/real/turn.hpp"

namespace skidpad::explore {

void try_sweep(const ExploreOptions& options, const Turn& turn, const Sweep& sweep, const Tell& tell);

}  // namespace skidpad::explore
