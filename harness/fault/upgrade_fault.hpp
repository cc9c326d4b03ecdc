/// @file upgrade_fault.hpp
/// An administrator's request, not a fault: the ClusterVersion asks for another release, as with `kubectl patch clusterversion version`.
/// Promise: nothing else is changed, and the request excuses nothing that happens afterwards.
/// Witness: etcd, which stores the request.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::string_view upgrade_word = "upgrade_cluster";
/// A release can be named by its version, by a flaw that it has, or by these words: `next` is an offered release without a flaw, and
/// `previous` is the initial release.
inline constexpr std::string_view upgrade_next = "next", upgrade_previous = "previous";

}  // namespace skidpad::fault
