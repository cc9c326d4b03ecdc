/// @file managed_etcd_fault.hpp
/// What happens inside the members of the etcd operator's cluster: etcd says that their data differs, or their databases are mostly holes.
/// Promise: heal() takes back the alarms that are still raised. Holes stay until a member is defragmented; no key of anybody else is touched.
/// Witness: what each member says of itself, asked after the fault was made.
#pragma once

#include "harness/fault/fault.hpp"

namespace skidpad::fault {

Task<std::unique_ptr<client::EtcdClient>> client_of_members(client::KubernetesClient& admin, std::vector<TargetMachine> targets);

/// Nobody can write while it lasts. The members' data is in truth the same.
std::unique_ptr<Fault> make_corrupt_alarm(Scene scene, std::vector<TargetMachine> targets);

/// `bytes` are written, deleted and compacted.
std::unique_ptr<Fault> make_fragmentation(Scene scene, std::size_t bytes, std::vector<TargetMachine> targets);

}  // namespace skidpad::fault
