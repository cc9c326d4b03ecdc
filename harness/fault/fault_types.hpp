/// @file fault_types.hpp
/// The kinds of faults of any cluster. Each is a function that describes it, in a file of this folder.
#pragma once

#include "harness/fault/fault_type.hpp"

namespace skidpad::fault::types {

FaultType power_off();
FaultType shut_down();
FaultType destroy_machine();
FaultType reinstall_machine();
FaultType delete_node();
FaultType delete_pods();
FaultType fail_pods();
FaultType evict_pods();
FaultType kill_process();
FaultType stop_process();
FaultType kill_at_write();
FaultType stop_at_write();
FaultType kill_at_each_write();
FaultType stop_at_each_write();
FaultType disturb_calls();
FaultType partition();
FaultType packet_loss();
FaultType packet_delay();
FaultType packet_duplication();
FaultType packet_reordering();
FaultType bandwidth();
FaultType change_etcd_release();
FaultType disk_full();
FaultType config_disk_full();
FaultType slow_disk();
FaultType disk_failing();
FaultType disk_lost();
FaultType clock_jump();
FaultType process_clock_jump();
FaultType skip_time();
FaultType dns_failure();
FaultType cpu_pressure();
FaultType memory_pressure();
FaultType registry_away();
FaultType runtime_stopped();
FaultType quorum_lost();
FaultType machines_unlisted();
FaultType no_new_machines();
FaultType machines_late();
FaultType machines_locked();
FaultType machines_sold_out();
FaultType machines_unreliable();
FaultType drain_node();
FaultType scale_up();
FaultType command();

}  // namespace skidpad::fault::types
