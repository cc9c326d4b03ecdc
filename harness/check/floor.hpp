/// @file floor.hpp
/// How quickly a cluster with these timers could possibly recover, and how long the timers alone may take.
/// Promise: a pure function of timers and fault; no measured recovery of a correct cluster is below `shortest`.
/// Limits: counts only timers. Work (scheduling, starting, copying) is what a run adds to the floor.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "harness/history/record.hpp"
#include "harness/history/timers.hpp"

namespace skidpad::check {

using runtime::Duration;

/// One wait the timers impose, in the order in which they pass.
struct FloorTerm {
  std::string phase;      ///< the recovery phase that ends with it
  std::string what;       ///< for people, with the timer's name
  Duration shortest{};    ///< when heartbeats and polls fall most luckily
  Duration longest{};     ///< when they fall most unluckily
};

struct Floor {
  std::vector<FloorTerm> terms;
  Duration shortest{};    ///< "the floor": from injection to full redundancy
  Duration longest{};     ///< what the timers alone can explain; a limit below it would depend on luck
};

/// A fault as the floor sees it. `offset` is counted from the first fault of the run.
struct FloorFault {
  history::Effects effects;
  std::string process;                   ///< of faults of one process: etcd, kube_apiserver, kubelet, ...
  std::string layer;                     ///< and its layer
  Duration offset{};
  std::optional<Duration> healed_after;  ///< when the harness itself takes it back
  bool waits_for_recovery = false;       ///< from those before it: their recoveries and its own add up
};

/// By whom. Ours asks the machine provider what became of a machine; another is taken to wait as long as its owner says, whatever happened.
enum class NodeReplacement { none, by_bundled, by_other, perhaps_rebooted };
/// A user's healer that need not order a machine may restart the old one.
inline NodeReplacement by_own_healer(std::int64_t nodes_replaced) { return nodes_replaced > 0 ? NodeReplacement::by_other : NodeReplacement::perhaps_rebooted; }

/// The floor of one fault, or none where no timer bounds the recovery.
std::optional<Floor> floor_of(const FloorFault& fault, const history::Timers& timers, NodeReplacement replacement);

/// The floor of a run, from the first fault: that of the fault which ends last, and where a fault waits for the recovery from those before it, their
/// sum. None if no fault has one.
std::optional<Floor> floor_of(const std::vector<FloorFault>& faults, const history::Timers& timers, NodeReplacement replacement);

/// Whether it waited for the recovery from those before it.
inline bool begins_wave(const history::FaultInterval& fault) { return fault.trigger && fault.trigger->when == history::when_recovered; }

/// As recorded, of each round by itself.
std::vector<std::optional<Floor>> floors_of_waves(const history::RunRecord& record);

/// As recorded: offsets and healings from the trace, replacement from the expectations.
std::optional<Floor> floor_of(const history::RunRecord& record);

/// The layer in which a fault is felt first: etcd, api, controllers, nodes or workload.
/// @param of_process  the layer of the process that it ends or freezes, if it is a fault of one process.
std::string primary_layer(history::Effects effects, std::string of_process);

}  // namespace skidpad::check
