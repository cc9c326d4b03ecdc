/// @file control_plane_events.hpp
/// What a run records when a controller replaces control-plane machines. A `seat` is the slot of one control-plane or etcd machine, and is
/// named after its first machine.
#pragma once

#include "harness/history/typed_event.hpp"

namespace skidpad::history {

/// What the scenario asks of that controller.
struct ControlPlaneLimits : TypedEvent {
  static constexpr std::string_view kind = "control_plane_limits";
  bool paused = false;
  Duration unhealthy_after{}, never_joined_after{}, handover_timeout{}, retry_period{}, min_healthy_period{};
  std::int64_t max_retry = 0;
  std::vector<std::string> slots;

  void fields(EventFields& f) {
    f.sparse("paused", paused), f.milliseconds("unhealthy_after_ms", unhealthy_after),
        f.milliseconds("never_joined_after_ms", never_joined_after);
    f.milliseconds("handover_timeout_ms", handover_timeout), f.milliseconds("retry_period_ms", retry_period);
    f.milliseconds("min_healthy_period_ms", min_healthy_period), f.required("max_retry", max_retry), f.required("seats", slots);
  }
};

/// One observation: the provider's machines, then their Nodes and the member list of etcd's leader. Recorded when anything changes.
struct ControlPlaneLook : TypedEvent {
  static constexpr std::string_view kind = "control_plane";
  struct Machine {
    std::string slot;
    std::string state;  ///< "" if only its Node is left
    std::string node;   ///< Ready or NotReady; "" without a Node
    std::string wish;   ///< the administrator's request: leave_alone or replace
    bool pods_ready = false;

    bool is_healthy() const { return state == "Running" && node == "Ready" && pods_ready; }
    void fields(EventFields& f) {
      f.required("seat", slot), f.sparse("state", state), f.sparse("node", node), f.sparse("wish", wish),
          f.sparse("pods_ready", pods_ready);
    }
    bool operator==(const Machine&) const = default;
  };
  struct Member {
    std::string machine;  ///< the machine that the member was added for; "" if unknown
    bool learner = false, started = false;

    void fields(EventFields& f) { f.sparse("machine", machine), f.sparse("learner", learner), f.sparse("started", started); }
    bool operator==(const Member&) const = default;
  };
  std::map<std::string, Machine> machines;
  std::map<std::string, Member> members;  ///< by ID; empty while no leader answers
  std::string leader;
  Duration gap{};  ///< since the previous observation, which saw no change

  Machine machine(const std::string& name) const { return machines.contains(name) ? machines.at(name) : Machine(); }
  void fields(EventFields& f) {
    f.required("machines", machines), f.sparse("members", members), f.sparse("leader", leader), f.milliseconds("gap_ms", gap);
  }
};

/// Subject: a new machine that is running. From now on, targets and health checks refer to it instead of the old machine.
struct SlotTaken : TypedEvent {
  static constexpr std::string_view kind = "seat_taken";
  std::string slot, address;

  void fields(EventFields& f) { f.required("seat", slot), f.required("address", address); }
};

}  // namespace skidpad::history
