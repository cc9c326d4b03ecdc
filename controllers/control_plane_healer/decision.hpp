/// @file decision.hpp
/// What the healer does next: a pure function of one survey and of what it remembers (behaviours N4 to N7, N11 and N12).
/// Promise: the gates are checked again before every step, until the old member has lost its vote.
#pragma once

#include "controllers/control_plane_healer/survey.hpp"

namespace skidpad::controllers::control_plane_healer {

struct Situation {
  const Policy& policy;
  const Survey& seen;
  const State& state;  ///< after remember()
  WallTime now;
  WallTime watching_since;  ///< no outage, change of leader or returning node since then
};

enum class Action {
  wait,
  begin,
  withdraw,
  move_leader,
  remove_member,   ///< of another slot, whose machine is replaced later
  remove_machine,  ///< removes its member first, and its Node last
  create_machine,
  abandon,  ///< the new machine has failed
  close,
};

struct Decision {
  Action action = Action::wait;
  std::string slot{};
  std::string why{};
  client::MemberId successor{};               ///< for move_leader
  std::map<std::string, Refusal> refusals{};  ///< by slot
};

/// Whether a silent node reports again. Other nodes that went silent with it may be about to return too. Call before remember().
bool has_node_returned(const State& state, const Survey& seen);
/// Updates the records of the slots.
void remember(State& state, const Survey& seen, WallTime now);
Decision decide(const Situation& it);
/// The number of attempts that precede the next replacement: 0 unless it is a retry.
std::int64_t attempts_before(const Policy& policy, const SlotRecord& slot, WallTime now);

}  // namespace skidpad::controllers::control_plane_healer
