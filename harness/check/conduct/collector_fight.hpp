/// @file collector_fight.hpp
/// A controller that still sees a deleted owner creates its dependents, and the garbage collector removes them. Each round wakes the
/// controller again.
#pragma once

#include <set>
#include <span>

#include "harness/check/observed.hpp"
#include "harness/history/controller_calls.hpp"

namespace skidpad::check {

/// When objects were created for an owner that was already gone, in order.
std::vector<Duration> creations_for_gone_owners(const Observed& run);

/// The times of the creations just before the first and the last excess call. Empty if creations do not explain all excess calls.
/// @param calls    similar calls, in order
/// @param allowed  within hot_loop_window
std::set<Duration> calls_against_collector(std::span<const history::ControllerCall* const> calls, std::size_t allowed,
                                           std::span<const Duration> creations);

}  // namespace skidpad::check
