/// @file state.hpp
/// What the healer keeps in its ConfigMap: its status, and everything that a new leader cannot observe in the cluster.
/// A slot (`Seat` in the code) is the place of one control-plane or etcd machine. It is named after its first machine, and outlasts it.
#pragma once

#include "controllers/control_plane_healer/settings.hpp"

namespace skidpad::controllers::control_plane_healer {

/// Why an unhealthy machine is not being replaced.
struct Refusal {
  std::string reason;  ///< Deferred or CannotBeRemediated
  std::string message;
  bool operator==(const Refusal&) const = default;
};

struct SlotRecord {
  std::string machine;  ///< the latest; it may be gone
  std::string address;
  std::int64_t generation = 0;                ///< the highest that was assigned
  std::map<std::string, std::string> labels;  ///< for the next Node
  bool had_node = false;
  bool was_ready = false;
  bool skip = false;  ///< kept after the annotated Node is gone
  std::optional<WallTime> unhealthy_since;
  std::int64_t attempts = 0;  ///< consecutive replacements, none of which stayed healthy
  std::optional<WallTime> attempt_ended;
  std::optional<Refusal> refusal;
  std::optional<WallTime> refused_since;
  bool operator==(const SlotRecord&) const = default;
};

struct Replacement {
  std::string slot;
  std::string old_machine;
  std::string new_machine;
  std::string cause;
  WallTime started{};
  std::optional<WallTime> handover_began;
  std::optional<WallTime> created;
  std::string failure;  ///< not empty: the new machine is being removed again
  bool operator==(const Replacement&) const = default;
};

struct State {
  std::map<std::string, SlotRecord> slots;
  std::optional<Replacement> open;
  bool operator==(const State&) const = default;
};

Json to_json(const State& state);
/// Fails with `invalid`, naming the field.
Result<State> state_from_json(const Json& json);
/// An earlier leader's clock may have been ahead, which must not prolong any wait.
void limit_times(State& state, WallTime now);

}  // namespace skidpad::controllers::control_plane_healer
