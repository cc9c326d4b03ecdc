/// @file fault_effects.hpp
/// What a fault does to the cluster, so that other code need not know every kind of fault.
/// Promise: a run that was recorded before an effect had a name still gets that effect, derived from the kinds of its faults.
/// Limits: an effect applies to every target of the fault. An effect name that this release does not know is skipped.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace skidpad::history {

struct Event;

enum class Effect : std::uint8_t {
  power_lost,        ///< the machines are off until the fault is healed
  machine_gone,      ///< the machines no longer exist
  disk_lost,         ///< what was on their disks is gone
  node_silent,       ///< the kubelets do not report, though the machines exist
  node_deleted,      ///< the Node objects are gone
  node_marked,       ///< the administrator told the node healer, or a control plane, what to do with the nodes
  process_ended,     ///< the process named by the fault
  process_frozen,
  member_hit,        ///< an etcd member on the nodes may stop answering
  member_slowed,     ///< an etcd member on the nodes keeps working, with delays
  member_damaged,    ///< the data of an etcd member on the nodes is unreadable
  member_accused,    ///< etcd says wrongly that the data of members on the nodes is corrupt
  etcd_changed,      ///< the administrator changed the etcd operator's cluster
  restore_asked,     ///< the administrator asked the etcd operator for a restore
  backups_troubled,  ///< the object store of the backups misbehaves
  machines_locked,   ///< the machine provider refuses changes
  steps_unsure,      ///< the etcd operator cannot know whether its membership changes took effect
  files_strewn,      ///< unparsable files lie among the nodes' manifests and checkpoints
  files_unwritable,  ///< no manifest, checkpoint or certificate can be written on the nodes
  worker_added,      ///< the cluster is to have one more worker
  backup_damaged,    ///< the newest backup is damaged
  time_skipped,      ///< until the fault was witnessed, clocks jumped over periods in which no program ran
  pool_changed,      ///< the administrator changed the label that says which pool the nodes are in
  calls_failing,     ///< calls of the process named by the fault fail, hang or get wrong answers
  packets_spoiled,   ///< packets of the nodes are lost, late or out of order
  clock_wrong,       ///< the wall clock of the nodes, or of the process named by the fault
  pods_deleted,      ///< pods on the nodes, or those of the process named by the fault
  provider_failing,  ///< calls to the machine provider fail
  machines_sold_out, ///< the machine provider deletes machines, but creates none
  machines_delayed,  ///< new machines come up late or never
  node_drained,      ///< the administrator cordoned and drained the nodes
  workload_changed,  ///< the administrator changed how many pods there are, or where they may run
  upgrade_asked,     ///< the administrator asked for another release or other flags of a component
  scheduler_unwanted, ///< the administrator scaled the scheduler to zero
  object_asked,      ///< the administrator created an object that a controller is to act on
  services_hit,      ///< names are not resolved, or images cannot be pulled
  etcd_fragmented,   ///< the databases of etcd members on the nodes are mostly free pages
  barely_felt,       ///< the fault is too slight to explain an outage
};

/// The name of each effect in recorded files.
std::string_view word_of(Effect effect);

class Effects {
 public:
  Effects() = default;
  Effects(std::initializer_list<Effect> effects) {
    for (const Effect effect : effects) bits_ |= bit(effect);
  }
  bool has(Effect effect) const { return (bits_ & bit(effect)) != 0; }
  bool has_any(Effects others) const { return (bits_ & others.bits_) != 0; }
  void add(Effect effect) { bits_ |= bit(effect); }
  void add(Effects others) { bits_ |= others.bits_; }
  Effects only(Effects others) const {
    others.bits_ &= bits_;
    return others;
  }
  friend bool operator==(Effects, Effects) = default;

  /// In the order of the enumeration.
  std::vector<std::string> words() const;
  static Effects of_words(std::span<const std::string> words);

 private:
  static constexpr std::uint64_t bit(Effect effect) { return std::uint64_t{1} << static_cast<unsigned>(effect); }
  std::uint64_t bits_ = 0;
};

/// After these effects, an etcd member's data on the node is lost permanently.
inline const Effects data_lost{Effect::disk_lost, Effect::node_deleted, Effect::member_damaged};

/// The effects of a fault kind, for runs of earlier releases that did not record them. Kinds that were added since have none here.
Effects effects_of_kind(std::string_view fault_kind, std::string_view process);

/// The effects of a fault_injected event; none for other events.
Effects effects_of(const Event& event);

/// The layer of the process that the fault hits; "" if the process belongs to its node, or if the fault names no process. For runs from
/// before layers were recorded, the layer is derived from the process name.
std::string layer_of(const Event& event);

}  // namespace skidpad::history
