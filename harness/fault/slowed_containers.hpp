/// @file slowed_containers.hpp
/// The containers of certain pods get less CPU time, or wait longer for each sync, even after a restart. The machines must run on this
/// host.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// The key `delay` sets how slow.
std::unique_ptr<Fault> make_slow_syncs(Order order);
/// The key `load` sets how much.
std::unique_ptr<Fault> make_throttling(const Order& order);

}  // namespace skidpad::fault
