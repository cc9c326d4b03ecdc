/// @file faults.hpp
/// The kinds of faults of this suite. Each is a function that describes it, in a file of faults/.
#pragma once

#include "harness/fault/fault_types.hpp"

namespace skidpad::fault::types {

FaultType change_etcd();
FaultType add_etcd();
FaultType empty_etcd_status();
FaultType restore_etcd();
FaultType backup_store();
FaultType damage_backup();
FaultType former_backup();
FaultType back_up_etcd();
FaultType corrupt_data();
FaultType corrupt_alarm();
FaultType fragment_etcd();
FaultType rush_etcd();
FaultType etcd_times_out();

}  // namespace skidpad::fault::types
