/// @file slowed_containers.hpp
/// The containers of certain pods get less CPU time, or wait longer for each sync, also after they have restarted. Needs machines of this
/// host.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// By the key `delay`.
std::unique_ptr<Fault> make_slow_syncs(Order order);
/// By the key `load`.
std::unique_ptr<Fault> make_throttling(const Order& order);

}  // namespace skidpad::fault
