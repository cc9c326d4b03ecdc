/// @file etcd_release_fault.hpp
/// The administrator moves members of the cluster's own etcd to another release. Either their static pods are rewritten one at a time and
/// their data stays, or the whole cluster is rebuilt from a snapshot (etcd_rebuild_fault.cpp).
/// Promise: the next member is changed once the previous one answers again, or after restart_time_max.
/// Limits: no version change is refused; whether etcd supports it is for a scenario to find out.
#pragma once

#include <string_view>

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

inline constexpr std::uint16_t own_etcd_port = 2379;
inline constexpr std::string_view etcd_release_key = "release";
inline constexpr std::string_view etcd_from_snapshot_key = "from_snapshot";

/// The release that the member on that machine reports; "" while it does not answer or knows no leader.
Task<std::string> etcd_release_on(Scene scene, TargetMachine machine);
/// Waits until each member reports that release. A member that does not in time is left to the judges.
Task<void> await_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines, Duration time_max);
/// Confirms that the members run that release, or says why not.
Task<Confirmation> witness_etcd_release(Scene scene, std::string release, std::vector<TargetMachine> machines);

/// Rebuilds all members as a new cluster from a snapshot. The API servers on those machines are stopped meanwhile.
std::unique_ptr<Fault> make_etcd_rebuild(Order order, std::string release);

}  // namespace skidpad::fault
