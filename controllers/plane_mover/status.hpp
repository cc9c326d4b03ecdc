/// @file status.hpp
/// What the mover keeps in the status of the ClusterTopology: everything that a new leader cannot observe in the cluster.
#pragma once

#include "harness/client/kubernetes/cluster_topology.hpp"

namespace skidpad::controllers::plane_mover {

using runtime::Duration;
using runtime::Result;
using Goal = client::TopologyGoal;
using Slot = client::TopologySlot;

enum class Action {
  add_machine,
  add_member,
  repoint_api_server,
  remove_member,
  move_workload,  ///< onto the control-plane machines, or off them
  spread_controllers,
  remove_machine
};

/// The reasons of an action's Events. The first also names the action in the status.
struct ActionWords {
  const char* begun;
  const char* done;
};
ActionWords words_of(Action action);

struct Step {
  Action action = Action::add_machine;
  Slot slot;                   ///< as it will be afterwards
  std::string etcd_servers{};  ///< for repoint_api_server
};

struct Status {
  Json accepted;  ///< the last spec that was not refused, without `paused`
  bool is_settled = false;
  std::vector<Slot> slots;
  std::optional<Step> step;
  std::int64_t steps_begun = 0;
  std::map<std::string, std::int64_t> last_number;  ///< the highest used in a machine's name, by role
  std::int64_t controllers_spread_for = 0;          ///< a number of control-plane machines

  /// Adds the slot, or replaces the slot of the same name.
  void put(const Slot& slot);
  std::int64_t count(std::string_view role) const { return std::ranges::count(slots, role, &Slot::role); }
  std::int64_t members() const { return std::ranges::count(slots, true, &Slot::etcd); }
};

/// Fails with `corrupt` for a step that this release does not know.
Result<Status> status_of(const Json& object);
/// The whole field `status`.
/// @param waits_for  "" if the move is not held up
Json status_json(const Json& object, const Status& status, const std::string& waits_for, runtime::WallTime now);

}  // namespace skidpad::controllers::plane_mover
