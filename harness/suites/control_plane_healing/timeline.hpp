/// @file timeline.hpp
/// When control-plane machines and etcd members were added and removed.
/// Promise: all of it comes from the provider, etcd and the Nodes, and nothing from the healer.
#pragma once

#include <functional>

#include "harness/check/observed.hpp"
#include "harness/history/control_plane_events.hpp"

namespace skidpad::suites::control_plane_healing {

using namespace check;
using namespace std::chrono_literals;
using history::ControlPlaneLimits;
using history::ControlPlaneLook;

bool has_voter(const ControlPlaneLook& look, const std::string& machine);

struct MemberRemoval {
  std::string id, machine;
  bool was_learner = false;
  const ControlPlaneLook *before = nullptr, *after = nullptr;  ///< both with a member list
  Interval time;                                               ///< the removal happened within it
};

struct MachineChange {
  std::string machine, slot;
  const ControlPlaneLook *before = nullptr, *after = nullptr;
};

class Timeline {
 public:
  Timeline(const Observed& run, const ControlPlaneLimits& limits);

  const Observed& run;
  const ControlPlaneLimits& limits;
  std::vector<const ControlPlaneLook*> looks;
  const ControlPlaneLook* last_list = nullptr;  ///< the last observation with a member list
  std::vector<MemberRemoval> removals;          ///< through etcd's API; not those that a restore dropped
  std::vector<MachineChange> creations;
  std::vector<MachineChange> deletions;  ///< only those that a controller requested from the provider

  /// A predicate on a machine as it was observed, and on whether the harness found its etcd member unhealthy.
  using Test = std::function<bool(const ControlPlaneLook::Machine& machine, bool is_member_down)>;
  std::vector<Interval> times(const std::string& machine, const Test& test) const;
  /// Whether `test` held for so long before `end` that a controller must have known.
  bool was_known(const std::string& machine, Duration end, const Test& test) const;
  /// The control-plane healer's Events of this reason on the machine's Node.
  std::vector<const KubernetesEvent*> reports(const std::string& machine, std::string_view reason) const;

 private:
  void add_removals(const ControlPlaneLook& look, Duration since);
  void add_machine_changes(const ControlPlaneLook& before, const ControlPlaneLook& after);
};

}  // namespace skidpad::suites::control_plane_healing
