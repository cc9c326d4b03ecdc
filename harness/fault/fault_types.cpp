#include "harness/fault/fault_type.hpp"

namespace skidpad::fault {

/// The kinds of faults: each is a function that describes it, in a file of this folder.
// clang-format off
#define SKIDPAD_FAULT_TYPES(type) \
  type(power_off)                 \
  type(destroy_machine)           \
  type(reinstall_machine)         \
  type(delete_node)               \
  type(mark_node)                 \
  type(change_pool)               \
  type(bind_pod)                  \
  type(mislead_checkpointer)      \
  type(stray_files)               \
  type(stray_secret)              \
  type(delete_pods)               \
  type(fail_pods)                 \
  type(kill_process)              \
  type(stop_process)              \
  type(kill_at_write)             \
  type(stop_at_write)             \
  type(kill_at_each_write)        \
  type(stop_at_each_write)        \
  type(disturb_calls)             \
  type(partition)                 \
  type(packet_loss)               \
  type(packet_delay)              \
  type(packet_duplication)        \
  type(packet_reordering)         \
  type(bandwidth)                 \
  type(change_etcd)               \
  type(add_etcd)                  \
  type(empty_etcd_status)         \
  type(restore_etcd)              \
  type(change_etcd_release)       \
  type(backup_store)              \
  type(damage_backup)             \
  type(former_backup)             \
  type(back_up_etcd)              \
  type(corrupt_data)              \
  type(corrupt_alarm)             \
  type(fragment_etcd)             \
  type(rush_etcd)                 \
  type(etcd_times_out)            \
  type(disk_full)                 \
  type(config_disk_full)          \
  type(slow_disk)                 \
  type(clock_jump)                \
  type(process_clock_jump)        \
  type(skip_time)                 \
  type(dns_failure)               \
  type(cpu_pressure)              \
  type(memory_pressure)           \
  type(registry_away)             \
  type(runtime_stopped)           \
  type(quorum_lost)               \
  type(owner_upgrade)             \
  type(machines_unlisted)         \
  type(no_new_machines)           \
  type(machines_late)             \
  type(machines_locked)           \
  type(machines_sold_out)         \
  type(machines_unreliable)       \
  type(add_worker)                \
  type(abandon_worker)            \
  type(name_taken)                \
  type(drain_node)                \
  type(avoid_node)                \
  type(scale_up)                  \
  type(upgrade_cluster)           \
  type(no_scheduler)              \
  type(set_flag)
// clang-format on

#define SKIDPAD_DECLARE(name) FaultType name();
namespace types {
SKIDPAD_FAULT_TYPES(SKIDPAD_DECLARE)
}
#undef SKIDPAD_DECLARE

std::span<const FaultType> fault_types() {
#define SKIDPAD_CALL(name) types::name(),
  static const std::vector<FaultType> all{SKIDPAD_FAULT_TYPES(SKIDPAD_CALL)};
#undef SKIDPAD_CALL
  return all;
}

const FaultType* find_fault_type(std::string_view word) {
  for (const FaultType& type : fault_types())
    if (type.word == word) return &type;
  return nullptr;
}

history::Effects effects_of(const FaultType& type, std::string_view process) {
  history::Effects effects = type.effects;
  if (process == "etcd") effects.add(history::Effect::member_hit);
  // A kubelet that ends is started again before anybody misses it.
  if (process == "kubelet" && effects.has(history::Effect::process_frozen)) effects.add(history::Effect::node_silent);
  return effects;
}

}  // namespace skidpad::fault
