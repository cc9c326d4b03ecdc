/// @file etcd_release_fault.hpp
/// The owner's wish that members of the cluster's own etcd run another release. Either their static pods are rewritten, one after the
/// other, and their data stays; or the whole cluster begins anew from a snapshot (etcd_rebuild_fault.cpp). Promise: the next member's turn
/// comes when the one before answers again, or did not within restart_time_max. Limits: whether etcd may go that way is what a scenario
/// finds out; nothing is refused.
#pragma once

#include <string_view>

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::uint16_t own_etcd_port = 2379;
inline constexpr std::string_view etcd_release_key = "release";
inline constexpr std::string_view etcd_from_snapshot_key = "from_snapshot";

/// Of the member on that machine, by its own word; "" while it does not answer or knows no leader.
Task<std::string> etcd_release_on(Scene scene, TargetMachine machine);
/// Until each member says that it is of that release. One that does not come is for the judges.
Task<void> await_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines, Duration time_max);
/// Members of that release, or why not.
Task<Sighting> witness_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines);

/// All of them begin anew, as another cluster, with the data that a snapshot holds. API servers rest meanwhile, as those on the machines
/// are told to.
std::unique_ptr<Fault> make_etcd_rebuild(Order order, std::string release);

}  // namespace skidpad::fault
